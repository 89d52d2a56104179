#include <assert.h>
#include <dlfcn.h>
#include <execinfo.h>
#include <paxsim/detail/guard.h>
#include <paxsim/process.h>
#include <paxsim/run_result.h>
#include <paxsim/runtime/hooks.h>
#include <setjmp.h>
#include <signal.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <utility>
#include <vector>

#include "absl/base/config.h"
#include "absl/strings/str_format.h"

#ifdef ABSL_HAVE_ADDRESS_SANITIZER
#include <paxsim/judge.h>
#include <sanitizer/asan_interface.h>
#endif

namespace paxsim {
namespace {

constexpr int kSignals[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGALRM};
constexpr size_t kFramesShown = 8;
constexpr char kGuardFrame[] = "Survives";

// The details of the most recent death, which Die and the signal handler store for RunGuarded.
struct {
  Death death;
  Process* process = nullptr;
  int signal = 0;  // 0 if Die was called
  std::array<void*, 32> frames;
  int depth = 0;
} last;

#ifdef ABSL_HAVE_ADDRESS_SANITIZER
// The stack on which this object is created. AddressSanitizer must be told of a long jump to it
// from a fiber.
class GuardedStack {
 public:
  GuardedStack() {
    Switch(&bottom_, &size_);  // Only a switch reveals the bounds of the current stack.
    Switch(nullptr, nullptr);
  }
  // Declares that this stack is in use again, and that the frames below the caller are gone.
  __attribute__((noinline)) void Reenter() const {
    Switch(nullptr, nullptr);
    const auto* const top = static_cast<const char*>(__builtin_frame_address(0));
    __asan_unpoison_memory_region(bottom_,
                                  static_cast<size_t>(top - static_cast<const char*>(bottom_)));
  }

 private:
  void Switch(const void** old_bottom, size_t* old_size) const {
    void* fake_stack = nullptr;
    __sanitizer_start_switch_fiber(&fake_stack, bottom_, size_);
    __sanitizer_finish_switch_fiber(fake_stack, old_bottom, old_size);
  }

  const void* bottom_ = nullptr;
  size_t size_ = 0;
};
#else
struct GuardedStack {
  void Reenter() const {}
};
#endif

struct Guard;
const Guard* innermost = nullptr;
void Escape(int signal) __attribute__((noreturn));

// Holds the target of the long jump. The outermost guard also installs the handlers.
struct Guard {
  Guard() : outer(std::exchange(innermost, this)) {
    if (outer != nullptr) return;
    // The handler has its own stack, so that it also works after a stack overflow.
    static char handler_stack[1 << 17];
    const stack_t stack{handler_stack, 0, sizeof(handler_stack)};
    sigaltstack(&stack, &old_stack);
    struct sigaction action = {};
    action.sa_handler = Escape;
    action.sa_flags = SA_ONSTACK | SA_NODEFER;
    for (size_t i = 0; i < std::size(kSignals); ++i)
      sigaction(kSignals[i], &action, &old_actions[i]);
    old_check_handler =
        SetCheckFailureHandler([](const std::string& message) { Die("check", message); });
    backtrace(last.frames.data(),
              1);  // The first call loads a library, which a handler must not do.
  }
  ~Guard() {
    innermost = outer;
    if (outer != nullptr) return;
    SetCheckFailureHandler(old_check_handler);
    for (size_t i = 0; i < std::size(kSignals); ++i)
      sigaction(kSignals[i], &old_actions[i], nullptr);
    sigaltstack(&old_stack, nullptr);
  }

  const Guard* const outer;
  mutable sigjmp_buf target;
  GuardedStack own_stack;
  stack_t old_stack;
  struct sigaction old_actions[std::size(kSignals)];
  CheckFailureHandler old_check_handler = nullptr;
};

__attribute__((noinline)) void Escape(int signal) {
  last.signal = signal;
  last.process = Process::Current();
  last.depth = backtrace(last.frames.data(), static_cast<int>(last.frames.size()));
  Process::LeaveEvent();
  siglongjmp(innermost->target, 1);
}

// Returns the name of the function that contains `address`, or "" for those of the C and C++
// runtime libraries and of this library, which do not tell one bug from another. Returns
// kGuardFrame for the function that has set the guard.
std::string FunctionAt(void* address) {
  Dl_info module{};
  dladdr(address, &module);
  std::string_view file = module.dli_fname == nullptr ? "" : module.dli_fname;
  file.remove_prefix(file.rfind('/') + 1);
  for (const char* runtime : {"libc.so", "libstdc++.so", "libasan.so", "libgcc_s.so"}) {
    if (file.starts_with(runtime)) return "";
  }
  const std::string function = FunctionNameAt(address);
  if (function.empty()) {
    return absl::StrFormat("%s+%#x", std::string(file),
                           static_cast<char*>(address) - static_cast<char*>(module.dli_fbase));
  }
  std::string_view name = function;
  if (name.starts_with("paxsim::") && name.find(kGuardFrame) != name.npos) return kGuardFrame;
  for (const char* own :
       {"paxsim::", "_ZN6paxsim", "_ZNSt", "_ZN4absl", "_ZN5boost", "paxsim_assertion_failed",
        "paxosstore::", "absl::", "boost::", "std::", "__", "make_fcontext"}) {
    if (name.starts_with(own)) return "";
  }
  if (name.ends_with("()")) name.remove_suffix(2);
  return std::string(name.substr(0, name.find('.')));  // The compiler names its copies "f.part.0".
}

Death Describe() {
  std::vector<std::string> stack;
  for (int i = 0; i < last.depth && stack.size() < kFramesShown; ++i) {
    // After a signal, the frames are the handler, the kernel's return code and the faulting
    // instruction.
    // All other frames are return addresses, which may already belong to the next function.
    const bool is_exact = last.signal != 0 && i == 2;
    std::string function =
        FunctionAt(static_cast<char*>(last.frames[static_cast<size_t>(i)]) - (is_exact ? 0 : 1));
    if (function == kGuardFrame) break;  // The callers depend on the command that runs the seed.
    if (!function.empty()) stack.push_back(std::move(function));
  }
  Death death = std::move(last.death);
  const std::string top = stack.empty() ? "" : " in " + stack.front();
  if (last.signal == SIGALRM) {
    death = {
        kRunHung,
        "the run exceeded Options::real_time_limit" + top +
            "; does the code loop for ever, or wait for a real lock that a blocked fiber holds?"};
  } else if (last.signal != 0) {
    death = {std::string("SIG") + sigabbrev_np(last.signal) + top, sigdescr_np(last.signal)};
  }
  death.process = last.process;
  for (const std::string& function : stack) death.what += "\n  at " + function;
  return death;
}

// Calls `code`, and returns false if it dies. This function has no variables that the long jump
// could clobber.
__attribute__((noinline)) bool Survives(const Guard& guard, absl::FunctionRef<void()> code) {
  if (sigsetjmp(guard.target, /*savemask=*/0) != 0) return guard.own_stack.Reenter(), false;
  return code(), true;
}

}  // namespace

std::optional<Death> RunGuarded(absl::FunctionRef<void()> code) {
  const Guard guard;
  try {
    if (!Survives(guard, code)) return Describe();
  } catch (const std::exception& error) {
    return Death{"exception", error.what(), Process::Current()};
  }
  return std::nullopt;
}

void Die(std::string oracle, std::string what) {
  if (innermost == nullptr) {
    std::fprintf(stderr, "%s: %s\n", oracle.c_str(), what.c_str());
    std::abort();
  }
  last.death = {std::move(oracle), std::move(what)};
  Escape(0);
}

}  // namespace paxsim

// This replaces the C library's function, which would print the assertion and lose it for the
// report.
extern "C" void __assert_fail(const char* condition, const char* file, unsigned line,
                              const char*) noexcept {
  const char* const slash = std::strrchr(file, '/');
  paxsim::Die(
      std::string("assert(") + condition + ")",
      absl::StrFormat("%s:%d: the assertion is false", slash == nullptr ? file : slash + 1, line));
}
