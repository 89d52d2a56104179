// A fiber runs a function on its own stack, so that the function can pause and be resumed later. It
// uses no extra thread: the function runs only during calls of Resume.
#ifndef PAXSIM_RUNTIME_FIBER_H_
#define PAXSIM_RUNTIME_FIBER_H_

#include <boost/context/fiber.hpp>
#include <exception>
#include <memory>
#include <utility>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// The memory for a fiber's stack. It can be reused by another fiber once the first has finished.
class FiberStack;
using FiberStackPtr = std::shared_ptr<FiberStack>;
// Allocates a stack for a function that needs more than the default of 1 MiB.
FiberStackPtr NewFiberStack(size_t bytes);

class Fiber {
 public:
  // Creates a fiber that will run `work` on `stack`, starting at the first Resume. If `stack` is
  // null, a new stack is allocated.
  Fiber(FiberStackPtr stack, absl::AnyInvocable<void() &&> work);
  // Destroys the fiber. REQUIRES: its function has finished (done()).
  ~Fiber();

  // Runs the fiber's function until it pauses or finishes. If the function throws, Resume rethrows
  // the exception. REQUIRES: not done().
  void Resume();
  // Suspends the fiber, so that the current call of Resume returns. Only the fiber's own function
  // may call this.
  void Pause();
  // Ends a fiber without running any more of its code. Not even the destructors of its local
  // variables run. REQUIRES: the fiber has not started, is paused, or was left by a long jump.
  void Abandon();
  bool done() const { return done_; }
  // Gives up the fiber's stack, so that another fiber can reuse it. REQUIRES: done().
  FiberStackPtr TakeStack() { return std::move(stack_); }

 private:
  class StackSwitch;  // notifies the sanitizers when execution switches stacks

  absl::AnyInvocable<void() &&> work_;
  FiberStackPtr stack_;
  std::unique_ptr<StackSwitch> switch_;
  // The saved execution contexts of the fiber and of the caller of Resume. The context of the side
  // that is currently running is empty.
  boost::context::fiber inside_, outside_;
  std::exception_ptr thrown_;
  bool done_ = false;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_FIBER_H_
