// Writes our histories in the formats of other checkers. sim/lib/check/formats can read them back.
//
// These formats describe registers, not a store. An operation that the format does not support is
// an error that names it; it is never left out. If the format keeps less information than the
// store's answer had, a note says so.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EXPORT_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EXPORT_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/model/history/recorded_history.h"

namespace paxosstore::sim {

enum class ForeignFormat : uint8_t { kKv, kEtcd, kJepsen };

struct Exported {
  std::string text;
  // Human-readable notes on the information that was lost in the export.
  std::vector<std::string> notes;
};

// Converts `history` to text in `format`. Each operation must be one command on one key. kKv
// supports GET, SET and APPEND on any number of keys; kEtcd supports GET, SET, SETNX and DEL on a
// single key; kJepsen supports those four on any number of keys. Returns FailedPrecondition if the
// format cannot express an operation or its answer.
absl::StatusOr<Exported> Export(const RecordedHistory& history, ForeignFormat format);

// Returns the part of `history` with the operations on the Redis key `key`. Returns
// FailedPrecondition if one of them also uses another key, and NotFound if there are none.
absl::StatusOr<RecordedHistory> OnlyKey(const RecordedHistory& history, std::string_view key);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_EXPORT_H_
