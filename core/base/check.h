// Assertions that are in every build. A failed CHECK is a bug in this program, never bad input or a
// failing device.
//
// The names are those of later Abseil releases (Debian 12's release has none). So a migration only
// has to delete this file.
#ifndef PAXOSSTORE_CORE_BASE_CHECK_H_
#define PAXOSSTORE_CORE_BASE_CHECK_H_

#include <string>

namespace paxosstore {

// A function that is called when a CHECK fails, with the message "file:line: CHECK failed:
// condition (detail)". It must abort or throw. The default prints the message and aborts. The
// simulator installs a handler that throws, so that it can report the failing seed and continue
// with the next.
using CheckFailureHandler = void (*)(const std::string& message);

// Installs `handler` for this thread and returns the previous one; nullptr means the default.
CheckFailureHandler SetCheckFailureHandler(CheckFailureHandler handler);

namespace internal_check {
// These functions build the message, so that each of the many checks compiles to one call.
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition);
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition,
                                  const std::string& detail);
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition,
                                  const std::string& a, const std::string& b);
// Calls the failure handler with the complete `message` of a CHECK that has failed elsewhere.
[[noreturn]] void FailWith(const std::string& message);

// Formats an operand of a failed comparison for the error message; "?" if it is not printable.
template <typename T>
std::string Show(const T& value) {
  if constexpr (requires { ToString(value); }) {
    return ToString(value);
  } else if constexpr (requires { std::to_string(value); }) {
    return std::to_string(value);
  } else if constexpr (requires { std::string(value); }) {
    return std::string(value);
  } else {
    return "?";
  }
}

template <typename A, typename B>
[[noreturn, gnu::cold, gnu::noinline]] void FailComparison(const char* file, int line,
                                                           const char* condition, const A& a,
                                                           const B& b) {
  Fail(file, line, condition, Show(a), Show(b));
}
}  // namespace internal_check

#define CHECK(condition)        \
  (static_cast<bool>(condition) \
       ? static_cast<void>(0)   \
       : ::paxosstore::internal_check::Fail(__FILE__, __LINE__, #condition))

// CHECK with a message: `detail` is anything convertible to std::string, evaluated only on failure.
#define CHECK_MSG(condition, detail) \
  (static_cast<bool>(condition)      \
       ? static_cast<void>(0)        \
       : ::paxosstore::internal_check::Fail(__FILE__, __LINE__, #condition, (detail)))

#define PAXOSSTORE_CHECK_OP(a, op, b)                                                              \
  do {                                                                                             \
    const auto& check_a = (a);                                                                     \
    const auto& check_b = (b);                                                                     \
    if (!(check_a op check_b)) {                                                                   \
      ::paxosstore::internal_check::FailComparison(__FILE__, __LINE__, #a " " #op " " #b, check_a, \
                                                   check_b);                                       \
    }                                                                                              \
  } while (false)

#define CHECK_EQ(a, b) PAXOSSTORE_CHECK_OP(a, ==, b)
#define CHECK_NE(a, b) PAXOSSTORE_CHECK_OP(a, !=, b)
#define CHECK_LT(a, b) PAXOSSTORE_CHECK_OP(a, <, b)
#define CHECK_LE(a, b) PAXOSSTORE_CHECK_OP(a, <=, b)
#define CHECK_GT(a, b) PAXOSSTORE_CHECK_OP(a, >, b)
#define CHECK_GE(a, b) PAXOSSTORE_CHECK_OP(a, >=, b)

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_CHECK_H_
