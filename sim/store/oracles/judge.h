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
  // `now` is called only after a failure.
  explicit Judge(absl::AnyInvocable<Moment() const> now) : now_(std::move(now)) {}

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
