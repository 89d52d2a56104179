#include <cxxabi.h>
#include <execinfo.h>
#include <paxsim/judge.h>

#include <cstdint>
#include <cstdlib>
#include <string_view>

#include "absl/debugging/symbolize.h"
#include "absl/strings/match.h"
#include "absl/strings/str_replace.h"

namespace paxsim {

volatile uint64_t paxsim_stop_event = 0;

// The functions have different side effects, so that they are neither removed nor merged.
[[gnu::noinline]] void paxsim_before_event() { paxsim_stop_event = 0; }
[[gnu::noinline]] void paxsim_at_violation() { paxsim_stop_event = UINT64_MAX; }

}  // namespace paxsim

#if __has_include(<backtrace.h>)
#include <backtrace.h>
#endif

namespace paxsim {
namespace {

constexpr int kFramesCaptured = 48;
constexpr size_t kCallsShown = 12;

struct SourceCall {
  std::string function;
  std::string place;  // The place is "file:line", or empty if it is unknown.
};

// Returns the calls at `address`, the innermost first. Inlining makes them more than one.
std::vector<SourceCall> CallsAt(void* address) {
  std::vector<SourceCall> calls;
#if __has_include(<backtrace.h>)
  const auto ignore = [](void*, const char*, int) {};
  const auto add = [](void* out, uintptr_t, const char* file, int line, const char* function) {
    if (file == nullptr || function == nullptr) return 0;
    static_cast<std::vector<SourceCall>*>(out)->push_back(
        {function, std::string(file) + ":" + std::to_string(line)});
    return 0;
  };
  static backtrace_state* const state =
      backtrace_create_state(nullptr, /*threaded=*/1, ignore, nullptr);
  if (state != nullptr)
    backtrace_pcinfo(state, reinterpret_cast<uintptr_t>(address), add, ignore, &calls);
#endif
  if (calls.empty()) calls.push_back({FunctionNameAt(address), ""});
  return calls;
}

// Returns the demangled `name` without its parameters and our namespace.
std::string ShortFunctionName(std::string name) {
  if (char* const plain = abi::__cxa_demangle(name.c_str(), nullptr, nullptr, nullptr)) {
    name = plain;
    std::free(plain);
  }
  absl::StrReplaceAll({{"paxosstore::", ""},
                       {"paxsim::", ""},
                       {"(anonymous namespace)::", ""},
                       {"[abi:cxx11]", ""}},
                      &name);
  return name.starts_with("operator()") ? "a lambda" : name.substr(0, name.find_first_of("(<"));
}

}  // namespace

Tally& Judge::tally(std::string_view oracle) {
  const auto found = tallies_.find(oracle);
  return found != tallies_.end() ? found->second : tallies_[std::string(oracle)];
}

Stack CurrentStack() {
  Stack stack(kFramesCaptured);
  stack.resize(static_cast<size_t>(backtrace(stack.data(), kFramesCaptured)));
  return stack;
}

std::string FunctionNameAt(void* address) {
  char name[512];
  return absl::Symbolize(address, name, sizeof(name)) ? name : "";
}

std::string StackText(const Stack& stack) {
  std::string text;
  size_t shown = 0;
  for (void* const address : stack) {
    // A return address may already belong to the next line or function.
    for (const SourceCall& call : CallsAt(static_cast<char*>(address) - 1)) {
      const std::string name = ShortFunctionName(call.function);
      if (name.starts_with("EventQueue::") || shown == kCallsShown) return text;
      if (name.empty() || name.starts_with("std::") || name.starts_with("absl::") ||
          absl::StrContains(call.place, "/usr/"))
        continue;
      text += "    in " + name + (call.place.empty() ? "" : " (" + call.place + ")") + "\n";
      ++shown;
      if (!name.starts_with("internal_check::")) continue;
      // The calls so far have only reported the failure.
      text.clear();
      shown = 0;
    }
  }
  return text;
}

}  // namespace paxsim
