// Keeps long computations from holding their thread. A computation declares its costs (cost.h) and
// calls KeepWorking in its loops. Its caller decides what happens when a budget is used up: under a
// WorkLimit the computation is aborted, and in a SlicedTask it pauses. Otherwise it just runs on.
#ifndef PAXOSSTORE_CORE_BASE_SLICES_H_
#define PAXOSSTORE_CORE_BASE_SLICES_H_

#include <paxsim/runtime/cost.h>

#include <memory>
#include <utility>

#include "absl/functional/any_invocable.h"

namespace paxosstore {

class SlicedTask;

// Limits the cost of the work that this thread does while the object exists.
class WorkLimit {
 public:
  explicit WorkLimit(paxsim::Duration budget)
      : budget_(budget), outer_(std::exchange(current_, this)) {}
  ~WorkLimit() { current_ = outer_; }
  WorkLimit(const WorkLimit&) = delete;
  WorkLimit& operator=(const WorkLimit&) = delete;

  // Returns whether the work was told to stop. Its results must then be discarded.
  bool exceeded() const { return exceeded_; }

 private:
  friend class SlicedTask;
  friend bool EndSlice();
  friend bool KeepWorking();

  static inline constinit thread_local WorkLimit* current_ = nullptr;
  const paxsim::CostMeter meter_;
  paxsim::Duration budget_;
  WorkLimit* const outer_;
  SlicedTask* task_ = nullptr;  // The task that pauses at the limit, if any.
  bool exceeded_ = false;
};

// Acts as if the current budget were used up, and returns what KeepWorking would return then.
bool EndSlice();

// Returns false if the caller should stop, because its results will be discarded. In a SlicedTask,
// other events may run during the call, so the caller must not rely on any state that they change.
inline bool KeepWorking() {
  const WorkLimit* const limit = WorkLimit::current_;
  return limit == nullptr || limit->meter_.spent() < limit->budget_ || EndSlice();
}

// Returns the cost up to which one request is evaluated, or one entry applied, without a pause.
paxsim::Duration UnslicedCostMax();
// Returns whether a loop over independent jobs that has cost `spent` must leave the remaining jobs
// to a later task of the executor.
bool FillsTask(paxsim::Duration spent);

// Runs a function on a stack of its own, in slices that cost about a millisecond each.
class SlicedTask {
 public:
  explicit SlicedTask(absl::AnyInvocable<void() &&> work);
  // If the function is paused, lets it run to its end while KeepWorking returns false.
  ~SlicedTask();

  // Runs the next slice. Returns false if it was the last one, after which it must not be called.
  bool RunSlice();

 private:
  friend bool EndSlice();
  struct Running;

  absl::AnyInvocable<void() &&> work_;
  std::unique_ptr<Running> running_;  // Null before the first slice and after the last.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SLICES_H_
