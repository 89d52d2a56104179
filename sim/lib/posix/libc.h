// Macros that define functions of the C library in the executable, where they take precedence for
// all shared libraries too.
//
// A replacement has its own name in C++ and the library's name only for the linker. So it does not
// conflict with the declarations, attributes and fortified wrappers in the system's headers.
#ifndef PAXOSSTORE_SIM_LIB_POSIX_LIBC_H_
#define PAXOSSTORE_SIM_LIB_POSIX_LIBC_H_

#include <dlfcn.h>

#include <atomic>

static_assert(sizeof(long) == 8,
              "functions such as open64 are aliases, which needs a 64-bit system");

namespace paxsim::posix {

// Returns the definition of `name` that kReplacement hides. This may be called before main, and
// from inside malloc.
template <auto kReplacement>
auto Next(const char* name) {
  static constinit std::atomic<void*> next = nullptr;
  if (next.load(std::memory_order_relaxed) == nullptr) next = dlsym(RTLD_NEXT, name);
  return reinterpret_cast<decltype(kReplacement)>(next.load(std::memory_order_relaxed));
}

}  // namespace paxsim::posix

// Begins the definition of the library's function `name`.
#define LIBC(Result, name, ...)                                \
  extern "C" Result paxsim_##name(__VA_ARGS__) __asm__(#name); \
  extern "C" Result paxsim_##name(__VA_ARGS__)
// Makes `other` a second name of the replacement of `name`.
#define LIBC_ALIAS(other, name) \
  extern "C" decltype(paxsim_##name) paxsim_##other __asm__(#other) __attribute__((alias(#name)))
// The library's own function `name`.
#define REAL(name) ::paxsim::posix::Next<&paxsim_##name>(#name)

#endif  // PAXOSSTORE_SIM_LIB_POSIX_LIBC_H_
