// The functions of the C and C++ libraries whose results would differ between two real runs: random
// numbers and process ids.
#include <sys/types.h>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

uint32_t RandomWord() { return static_cast<uint32_t>(Caller()->Draw("random bytes").Next()); }

}  // namespace

LIBC(ssize_t, getrandom, void* out, size_t size, unsigned flags) {
  if (Caller() == nullptr) return REAL(getrandom)(out, size, flags);
  FillRandomly(*Caller(), {static_cast<char*>(out), size});
  return static_cast<ssize_t>(size);
}

LIBC(int, getentropy, void* out, size_t size) {
  if (Caller() == nullptr) return REAL(getentropy)(out, size);
  return paxsim_getrandom(out, size, 0), 0;
}

LIBC(void, arc4random_buf, void* out, size_t size) {
  if (Caller() == nullptr) return REAL(arc4random_buf)(out, size);
  paxsim_getrandom(out, size, 0);
}

LIBC(uint32_t, arc4random, void) { return Caller() == nullptr ? REAL(arc4random)() : RandomWord(); }

LIBC(uint32_t, arc4random_uniform, uint32_t bound) {
  if (Caller() == nullptr) return REAL(arc4random_uniform)(bound);
  return static_cast<uint32_t>(uint64_t{RandomWord()} * bound >> 32);
}

// This function of libstdc++ yields the numbers of its random device, usually without a system
// call.
LIBC(unsigned, _ZNSt13random_device9_M_getvalEv, void* device) {
  return Caller() == nullptr ? REAL(_ZNSt13random_device9_M_getvalEv)(device) : RandomWord();
}

// The id differs between lives. It is above Linux's limit, so it never names a real process.
LIBC(pid_t, getpid, void) {
  if (Caller() == nullptr) return REAL(getpid)();
  return static_cast<pid_t>(10'000'000 + Caller()->id().value() * 100'000 +
                            Caller()->starts() % 100'000);
}

LIBC(pid_t, gettid, void) { return Caller() == nullptr ? REAL(gettid)() : paxsim_getpid(); }

}  // namespace paxsim::posix
