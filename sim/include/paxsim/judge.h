// Oracles report failures here, and count their cases. The judge keeps the first failure of a run.
// The run stops at the end of that event.
#ifndef PAXSIM_JUDGE_H_
#define PAXSIM_JUDGE_H_

#include <paxsim/counts.h>
#include <paxsim/runtime/time.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// The places at which `paxsim debug` stops a run. They have C names, so that gdb finds them in any
// build. Without a debugger they have no effect.

extern "C" {
// The debugger sets this to the number of the event before which paxsim_before_event is called.
extern volatile uint64_t paxsim_stop_event;
void paxsim_before_event();
// The judge calls this function when an oracle reports the violation that fails the run.
void paxsim_at_violation();
}

// Call stacks. Capturing one is cheap; finding its names and source lines is not.

// Return addresses, the innermost first. They are valid only in this process and its forks.
using Stack = std::vector<void*>;

// Returns the stack of the caller.
Stack CurrentStack();

// Returns the name of the function that contains `address`, or "" if the binary does not have it.
std::string FunctionNameAt(void* address);

// Returns a line "    in Function (file:line)\n" for each of the innermost calls, without those of
// system libraries and of CHECK itself. Source lines need debug information and GCC's libbacktrace.
// The first call reads the debug information of the whole binary.
std::string StackText(const Stack& stack);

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
  // Forgets the failure, so that the same oracles can judge another schedule.
  void ClearFailure() { failure_.reset(); }

  // Returns the tally of `oracle`, which the report of a campaign shows. The reference stays valid
  // as long as the judge, so an oracle with many cases can keep it.
  Tally& tally(std::string_view oracle);
  const Tallies& tallies() const { return tallies_; }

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
  Tallies tallies_;
};

// The names of the oracles whose promises a user states in a scenario or a test. Such a promise
// holds only under the load and the faults that come with it, so shrinking has to keep those
// (sim/lib/shrink/premises.h).

// The first line of such a failure names the bound (performance.h).
inline constexpr char kLatencyBoundName[] = "latency bound";
// The first line of such a failure is the name of the condition that a client has found false.
inline constexpr char kAlwaysName[] = "always";
// From its second line on, such a failure lists the expected outcomes, the actual one, and the
// writes that could affect it, without any times.
inline constexpr char kExpectedAnswerName[] = "expected answer";
// The words for the two outcomes of a request that are not answers.
inline constexpr char kUnknownOutcome[] = "unknown", kNotDoneOutcome[] = "not done";

}  // namespace paxsim

#endif  // PAXSIM_JUDGE_H_
