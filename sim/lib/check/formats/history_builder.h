// Builds register histories from the lines of a file, in the order of real time.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FORMATS_HISTORY_BUILDER_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FORMATS_HISTORY_BUILDER_H_

#include <paxsim/register_history.h>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/status/statusor.h"

namespace paxsim {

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

  // Records that `operation.process` begins `operation` on `key`. Returns an error if the previous
  // operation of that process has not ended.
  absl::Status Invoke(const std::string& key, RegisterOperation operation);
  // Returns the operation that `process` has begun and not ended, or an error if there is none.
  absl::StatusOr<RegisterOperation*> Pending(const std::string& process);
  // Ends the pending operation of `process` as answered. The caller first stores the answer in the
  // operation that Pending returns.
  void Answer(const std::string& process);
  // Removes the pending operation of `process` from the history, because it had no effect and its
  // answer does not matter.
  void Forget(const std::string& process);
  // Ends the pending operation of `process` with an unknown result. It stays in the history as
  // unanswered, so it may take effect at any later time.
  void LeaveOpen(const std::string& process);

  // Returns the finished histories. Operations that are still pending count as unanswered, and
  // unanswered reads are dropped.
  RegisterHistories Finish() &&;

 private:
  struct Place {
    uint32_t key;
    uint32_t index;
  };
  RegisterOperation& At(Place place) { return histories_.keys[place.key].operations[place.index]; }

  RegisterHistories histories_;
  absl::flat_hash_map<std::string, uint32_t> keys_;
  // The location of each process's pending operation.
  absl::flat_hash_map<std::string, Place> open_;
  uint64_t events_ = 0;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FORMATS_HISTORY_BUILDER_H_
