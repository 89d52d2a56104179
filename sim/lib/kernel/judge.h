// Oracles report failures here. The judge keeps the first failure of a run. The run stops at the
// end of that event.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_JUDGE_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_JUDGE_H_

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/time.h"
#include "sim/lib/kernel/breakpoints.h"
#include "sim/lib/kernel/stack.h"

namespace paxosstore::sim {

// A moment of a run, at which a replay can be stopped.
struct Moment {
  Instant time;
  uint64_t event = 0;
};

struct Failure {
  std::string oracle;  // The name of the oracle, such as "one chosen value".
  // The first line says what kind of violation this is (SignatureOf); further lines add details.
  std::string what;
  Moment moment;
  // The stack of a failed CHECK. It differs between builds, so it is never stored or compared.
  Stack stack = {};
};

// Returns the two lines with which a Failure::what contrasts the correct behaviour with the actual
// one.
inline std::string ExpectedAndSeen(const std::string& expected, const std::string& seen) {
  return "\n  expected: " + expected + "\n  seen:     " + seen;
}

class Judge {
 public:
  // Creates a judge without a failure. `now` returns the current moment of the run, and is called
  // only to timestamp the first failure.
  explicit Judge(absl::AnyInvocable<Moment() const> now) : now_(std::move(now)) {}

  // Makes the run continue past each violation whose text "oracle: what" contains one of `texts`,
  // so that a frequent bug does not hide a rare one.
  void ContinuePast(std::vector<std::string> texts) { known_texts_ = std::move(texts); }
  // Records that `oracle` has found the violation `what`, unless a failure was recorded before.
  void Fail(std::string oracle, std::string what, Stack stack = {}) {
    if (failure_.has_value()) return;
    std::optional<Failure>& kept = IsKnown(oracle, what) ? known_ : failure_;
    if (!kept.has_value())
      kept = Failure{std::move(oracle), std::move(what), now_(), std::move(stack)};
    if (failed()) paxsim_at_violation();
  }
  // Returns the first violation that the run has continued past.
  const std::optional<Failure>& known_failure() const { return known_; }
  bool failed() const { return failure_.has_value(); }
  const std::optional<Failure>& failure() const { return failure_; }

 private:
  bool IsKnown(const std::string& oracle, const std::string& what) const {
    const std::string whole = oracle + ": " + what;
    return std::ranges::any_of(
        known_texts_, [&whole](const std::string& text) { return whole.find(text) != whole.npos; });
  }

  absl::AnyInvocable<Moment() const> now_;
  std::vector<std::string> known_texts_;
  std::optional<Failure> failure_;
  std::optional<Failure> known_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_JUDGE_H_
