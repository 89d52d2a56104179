// Assertions, rare branches and rare choices for the code under test. This header is valid C and
// C++.
//
// The macros take effect if PAXSIM is defined, as it is for everything that links paxsim::paxsim.
// Without it they need no library: PAXSIM_ASSERT is assert, and the others do nothing. Each name is
// a string literal.
//
//   PAXSIM_ASSERT(commit <= last);           fails the run at once if the condition is false
//   PAXSIM_SOMETIMES("log truncated");       a campaign reports whether any run has come here
//   if (PAXSIM_BUGGIFY("tiny batch")) n = 1; true by chance in some runs, until the faults end
//   PAXSIM_COUNT("elections", 1);            adds to a counter that reports show
//   PAXSIM_LOG("votes for %d", id);          records a decision for the story, formatted by printf
#ifndef PAXSIM_CHECK_H_
#define PAXSIM_CHECK_H_

#include <assert.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif
__attribute__((noreturn)) void paxsim_assertion_failed(const char* condition, const char* file,
                                                       unsigned line);
void paxsim_sometimes(const char* name);
int paxsim_buggify(const char* name);
void paxsim_count(const char* name, uint64_t amount);
__attribute__((format(printf, 3, 4))) void paxsim_log(const char* file, int line,
                                                      const char* format, ...);
#ifdef __cplusplus
}
#endif

#ifdef PAXSIM
#define PAXSIM_ASSERT(condition) \
  ((condition) ? (void)0 : paxsim_assertion_failed(#condition, __FILE__, __LINE__))
// The name is also stored in a section of the executable, so that a campaign knows the points that
// no run reaches.
#define PAXSIM_SOMETIMES(name)                                                      \
  do {                                                                              \
    __asm__(".pushsection paxsim_branches, \"aR\"\n.asciz " #name "\n.popsection"); \
    paxsim_sometimes(name);                                                         \
  } while (0)
#define PAXSIM_BUGGIFY(name) paxsim_buggify("" name)
#define PAXSIM_COUNT(name, amount) paxsim_count("" name, amount)
#define PAXSIM_LOG(...) paxsim_log(__FILE__, __LINE__, __VA_ARGS__)
#else
#define PAXSIM_ASSERT(condition) assert(condition)
#define PAXSIM_SOMETIMES(name) ((void)0)
#define PAXSIM_BUGGIFY(name) 0
#define PAXSIM_COUNT(name, amount) ((void)0)
#define PAXSIM_LOG(...) ((void)0)
#endif

#endif  // PAXSIM_CHECK_H_
