// During a run, turns a failed CHECK into an exception.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_CHECK_GUARD_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_CHECK_GUARD_H_

#include <string>

#include "core/base/check.h"
#include "core/base/ids.h"
#include "sim/lib/kernel/stack.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_CHECK_GUARD_H_
