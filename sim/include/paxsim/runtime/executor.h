// The event loop of one shard. All code in core/ and storage/ runs on it. Part of the seam.
//
// tests/conformance checks this contract for every implementation:
// - Work runs on one thread, one piece after another, never inside Post, After or Cancel.
// - Posted work runs in the order of posting.
// - Delayed work never runs before its time. It runs in the order of its times; for equal times, in
//   the order of the calls.
// - Every piece of work runs at most once. Destroying the executor drops the rest without running
//   it.
#ifndef PAXSIM_RUNTIME_EXECUTOR_H_
#define PAXSIM_RUNTIME_EXECUTOR_H_

#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/time.h>

#include "absl/functional/any_invocable.h"

namespace paxsim {

using Work = absl::AnyInvocable<void() &&>;
// 0 means no timer.
using TimerId = TypedId<struct TimerTag, uint64_t>;

class Executor {
 public:
  virtual ~Executor() = default;
  virtual void Post(Work work) = 0;
  // Runs `work` after `delay` (a negative delay counts as zero). The id is not zero and is never
  // used again.
  virtual TimerId After(Duration delay, Work work) = 0;
  // Drops the timer's work if it has not begun; otherwise, or if the id is zero, does nothing.
  virtual void Cancel(TimerId timer) = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_EXECUTOR_H_
