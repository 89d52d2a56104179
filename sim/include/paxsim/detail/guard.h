// Turns the ways in which code can die into failures of a run: signals, assert, abort, a failed
// CHECK and exceptions.
#ifndef PAXSIM_DETAIL_GUARD_H_
#define PAXSIM_DETAIL_GUARD_H_

#include <optional>
#include <string>

#include "absl/functional/function_ref.h"

namespace paxsim {

class Process;

// Why the guarded code did not return. The fields are those of a Failure.
struct Death {
  std::string oracle;  // for a signal, its name and the top of the stack: "SIGSEGV in Rollback"
  std::string what;    // one line, and then the stack if it is known
  Process* process = nullptr;  // the process whose code has died; null for other code
};

// Calls `code`, and returns nullopt if it returns. If it dies, no more of it runs, not even
// destructors. SIGALRM counts as a hang. Calls may be nested.
std::optional<Death> RunGuarded(absl::FunctionRef<void()> code);

// Makes the innermost RunGuarded return this death. Outside RunGuarded, prints it and aborts.
[[noreturn]] void Die(std::string oracle, std::string what);

}  // namespace paxsim

#endif  // PAXSIM_DETAIL_GUARD_H_
