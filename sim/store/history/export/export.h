// Writes our histories in the formats of other checkers. sim/check/formats can read them back.
//
// These formats describe registers, not a store. An operation that the format does not support is
// an error that names it; it is never left out. If the format keeps less information than the
// store's answer had, a note says so.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EXPORT_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EXPORT_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/history/recorded_history.h"

namespace paxosstore::sim {

enum class ForeignFormat : uint8_t { kKv, kEtcd, kJepsen };

struct Exported {
  std::string text;
  std::vector<std::string> notes;  // information that the text does not have, for people
};

// Each operation must be one command on one key. kv: GET, SET, APPEND on any number of keys. etcd:
// GET, SET, SETNX, DEL of one key. jepsen: the same on any number of keys. FailedPrecondition if
// the format does not support an operation or its answer.
absl::StatusOr<Exported> Export(const RecordedHistory& history, ForeignFormat format);

// Only the operations on this Redis key. FailedPrecondition if one of them uses another key too,
// NotFound if there are none.
absl::StatusOr<RecordedHistory> OnlyKey(const RecordedHistory& history, std::string_view key);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_EXPORT_H_
