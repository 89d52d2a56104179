// The functions behind the macros of paxsim/check.h.
#include <paxsim/check.h>
#include <paxsim/sim.h>

#include <cassert>
#include <cstdarg>
#include <cstdio>

extern "C" {

// The C library declares this function only if NDEBUG is not defined; sim/lib/process/guard.cc
// defines it.
[[noreturn]] void __assert_fail(const char*, const char*, unsigned, const char*) noexcept;

void paxsim_assertion_failed(const char* condition, const char* file, unsigned line) {
  __assert_fail(condition, file, line, "");
}

void paxsim_sometimes(const char* name) {
  paxsim::internal_sometimes::Reach(paxsim::RareBranch(name));
}

int paxsim_buggify(const char* name) {
  return paxsim::internal_buggify::Fires(paxsim::BuggifyPoint(name));
}

void paxsim_log(const char* file, int line, const char* format, ...) {
  paxsim::Process* const process = paxsim::Process::Current();
  if (process == nullptr || !process->simulation().observed()) return;
  char text[1024];
  va_list values;
  va_start(values, format);
  std::vsnprintf(text, sizeof(text), format, values);
  va_end(values);
  process->simulation().Decide(process->id(), {file, line, format}, {}, text);
}

void paxsim_count(const char* name, uint64_t amount) {
  if (paxsim::Sim* const sim = paxsim::Sim::Current()) sim->Count(name, amount);
}
}
