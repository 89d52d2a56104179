// Oracles report failures here. The judge keeps the first failure of a run. The run stops at the
// end of that event.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_JUDGE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_JUDGE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "core/runtime/time.h"

namespace paxosstore::sim {

// A moment of a run, at which a replay can be stopped.
struct Moment {
  Instant time;
  uint64_t event = 0;
};

struct Failure {
  std::string oracle;  // The name of the oracle, such as "one chosen value".
  std::string what;
  Moment moment;
};

class Judge {
 public:
  // Creates a judge without a failure. `now` returns the current moment of the run, and is called
  // only to timestamp the first failure.
  explicit Judge(absl::AnyInvocable<Moment() const> now) : now_(std::move(now)) {}

  // Records that `oracle` has found the violation `what`, unless a failure was recorded before.
  void Fail(std::string oracle, std::string what) {
    if (failure_.has_value()) return;
    failure_ = Failure{std::move(oracle), std::move(what), now_()};
  }
  bool failed() const { return failure_.has_value(); }
  const std::optional<Failure>& failure() const { return failure_; }

 private:
  absl::AnyInvocable<Moment() const> now_;
  std::optional<Failure> failure_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_JUDGE_H_
