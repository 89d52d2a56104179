// Represents an operation of the store as an operation on a register: a read, a write, an append,
// or a compare-and-set that expects an absent key.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_REGISTER_CALL_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_REGISTER_CALL_H_

#include <paxsim/register_history.h>

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/library.h"
#include "sim/store/model/history/export/export.h"

namespace paxosstore::sim {

// The value of a register, or nullopt if the key is absent.
using RegisterValue = std::optional<std::string>;

struct RegisterCall {
  const Operation* operation = nullptr;
  std::string key;
  RegisterVerb verb = RegisterVerb::kRead;
  RegisterValue value;  // the value that the call writes or appends
  RegisterValue seen;   // the value that a kRead returned, if it was answered
  // True if the call is a compare-and-set (kCas) that failed because the key already existed.
  bool refused = false;

  bool answered() const { return operation->fate == Fate::kOk; }
  bool unknown() const { return operation->fate == Fate::kUnknown; }
};

struct RegisterCalls {
  std::vector<RegisterCall> calls;  // sorted by start
  std::vector<std::string> notes;
};

// Translates all operations of `history` into register calls. Returns FailedPrecondition, naming
// the operation and a remedy, if `format` cannot express one of them.
absl::StatusOr<RegisterCalls> ToRegisterCalls(const RecordedHistory& history, ForeignFormat format);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_REGISTER_CALL_H_
