// An operation of the store as an operation of a register: read, write, compare-and-set from
// absent, append.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_REGISTER_CALL_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_REGISTER_CALL_H_

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/check/register_history.h"
#include "sim/store/history/export/export.h"

namespace paxosstore::sim {

// The value of a register, or nullopt if the key is absent.
using RegisterValue = std::optional<std::string>;

struct RegisterCall {
  const Operation* operation = nullptr;
  std::string key;
  RegisterVerb verb = RegisterVerb::kRead;
  RegisterValue value;   // the value that the call writes or appends
  RegisterValue seen;    // the result of an answered kRead
  bool refused = false;  // true if an answered kCas failed; kCas always expects an absent key

  bool answered() const { return operation->fate == Fate::kOk; }
  bool unknown() const { return operation->fate == Fate::kUnknown; }
};

struct RegisterCalls {
  std::vector<RegisterCall> calls;  // in order of starts
  std::vector<std::string> notes;
};

// FailedPrecondition if `format` does not support an operation. The message names the operation and
// what to do.
absl::StatusOr<RegisterCalls> ToRegisterCalls(const RecordedHistory& history, ForeignFormat format);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_REGISTER_CALL_H_
