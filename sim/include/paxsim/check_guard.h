// During a run, turns a failed CHECK into an exception.
#ifndef PAXSIM_CHECK_GUARD_H_
#define PAXSIM_CHECK_GUARD_H_

#include <paxsim/judge.h>
#include <paxsim/runtime/hooks.h>
#include <paxsim/runtime/ids.h>

#include <string>

namespace paxsim {

struct CheckFailed {
  std::string message;
  Stack stack = CurrentStack();
  // The node whose code has failed, if another actor has called it (Simulation::ActAs); otherwise
  // 0.
  NodeId node = NodeId();
};

class CheckGuard {
 public:
  CheckGuard()
      : previous_(SetCheckFailureHandler(
            [](const std::string& message) { throw CheckFailed{message}; })) {}
  ~CheckGuard() { SetCheckFailureHandler(previous_); }
  CheckGuard(const CheckGuard&) = delete;
  CheckGuard& operator=(const CheckGuard&) = delete;

 private:
  CheckFailureHandler previous_;
};

}  // namespace paxsim

#endif  // PAXSIM_CHECK_GUARD_H_
