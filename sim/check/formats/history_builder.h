// Builds register histories from the lines of a file, in the order of real time.
#ifndef PAXOSSTORE_SIM_CHECK_FORMATS_HISTORY_BUILDER_H_
#define PAXOSSTORE_SIM_CHECK_FORMATS_HISTORY_BUILDER_H_

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/status/statusor.h"
#include "sim/check/register_history.h"

namespace paxosstore::sim {

// Returns the operation that has this name in Jepsen histories, including those of etcd.
inline std::optional<RegisterVerb> FindJepsenVerb(std::string_view name) {
  if (name == "read") return RegisterVerb::kRead;
  if (name == "write") return RegisterVerb::kWrite;
  if (name == "cas") return RegisterVerb::kCas;
  return std::nullopt;
}

class HistoryBuilder {
 public:
  explicit HistoryBuilder(std::string absent) : histories_{Values(std::move(absent)), {}} {}

  Values& values() { return histories_.values; }

  // The process begins an operation. An error if its last one has not ended.
  absl::Status Invoke(const std::string& key, RegisterOperation operation);
  // The current operation of the process; an error if there is none.
  absl::StatusOr<RegisterOperation*> Pending(const std::string& process);
  // The operation ends with an answer, as *Pending() says now.
  void Answer(const std::string& process);
  // The operation had no effect, and its answer does not matter.
  void Forget(const std::string& process);
  // The result of the operation is unknown.
  void LeaveOpen(const std::string& process);

  // Operations without an end become unanswered.
  RegisterHistories Finish() &&;

 private:
  struct Place {
    uint32_t key;
    uint32_t index;
  };
  RegisterOperation& At(Place place) { return histories_.keys[place.key].operations[place.index]; }

  RegisterHistories histories_;
  absl::flat_hash_map<std::string, uint32_t> keys_;
  absl::flat_hash_map<std::string, Place> open_;  // by process
  uint64_t events_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_FORMATS_HISTORY_BUILDER_H_
