// A function that an executor runs on request. Destroying the object cancels the request.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_WAKEUP_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_WAKEUP_H_

#include <paxsim/runtime/executor.h>

#include <memory>
#include <utility>

#include "absl/functional/any_invocable.h"

namespace paxsim {

class Wakeup {
 public:
  // `work` may destroy this object. The object may outlive the executors that it has used.
  explicit Wakeup(absl::AnyInvocable<void()> work)
      : state_(std::make_shared<State>(State{std::move(work)})) {}
  Wakeup(const Wakeup&) = delete;
  Wakeup& operator=(const Wakeup&) = delete;

  // Makes `executor` run the work after `delay`, unless a request is already waiting.
  void Request(Executor& executor, Duration delay = {}) {
    if (std::exchange(state_->requested, true)) return;
    Work run = [weak = std::weak_ptr(state_)] {
      const std::shared_ptr<State> state = weak.lock();
      if (state == nullptr) return;
      state->requested = false;
      state->work();
    };
    if (delay == Duration()) return executor.Post(std::move(run));
    executor.After(delay, std::move(run));
  }

 private:
  struct State {
    absl::AnyInvocable<void()> work;
    bool requested = false;
  };

  const std::shared_ptr<State> state_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_WAKEUP_H_
