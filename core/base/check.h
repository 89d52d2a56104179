// Assertions that are in every build. A failed CHECK is a bug in this program, never bad input or a
// failing device.
//
// The names are those of later Abseil releases (Debian 12's release has none). So a migration only
// has to delete this file.
#ifndef PAXOSSTORE_CORE_BASE_CHECK_H_
#define PAXOSSTORE_CORE_BASE_CHECK_H_

#include "core/base/imports.h"

#define CHECK(condition)                               \
  (static_cast<bool>(condition) ? static_cast<void>(0) \
                                : ::paxsim::internal_check::Fail(__FILE__, __LINE__, #condition))

// CHECK with a message: `detail` is anything convertible to std::string, evaluated only on failure.
#define CHECK_MSG(condition, detail) \
  (static_cast<bool>(condition)      \
       ? static_cast<void>(0)        \
       : ::paxsim::internal_check::Fail(__FILE__, __LINE__, #condition, (detail)))

#define PAXOSSTORE_CHECK_OP(a, op, b)                                                          \
  do {                                                                                         \
    const auto& check_a = (a);                                                                 \
    const auto& check_b = (b);                                                                 \
    if (!(check_a op check_b)) {                                                               \
      ::paxsim::internal_check::FailComparison(__FILE__, __LINE__, #a " " #op " " #b, check_a, \
                                               check_b);                                       \
    }                                                                                          \
  } while (false)

#define CHECK_EQ(a, b) PAXOSSTORE_CHECK_OP(a, ==, b)
#define CHECK_NE(a, b) PAXOSSTORE_CHECK_OP(a, !=, b)
#define CHECK_LT(a, b) PAXOSSTORE_CHECK_OP(a, <, b)
#define CHECK_LE(a, b) PAXOSSTORE_CHECK_OP(a, <=, b)
#define CHECK_GT(a, b) PAXOSSTORE_CHECK_OP(a, >, b)
#define CHECK_GE(a, b) PAXOSSTORE_CHECK_OP(a, >=, b)

#endif  // PAXOSSTORE_CORE_BASE_CHECK_H_
