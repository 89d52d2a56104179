// The clocks of the C library on a simulated machine.
#ifndef PAXOSSTORE_SIM_LIB_POSIX_CLOCKS_H_
#define PAXOSSTORE_SIM_LIB_POSIX_CLOCKS_H_

#include <paxsim/process.h>
#include <time.h>

namespace paxsim::posix {

// Returns the time from now until `clock` shows `deadline`, or zero if that has passed.
Duration TimeUntil(Process& process, clockid_t clock, const timespec& deadline);

}  // namespace paxsim::posix

#endif  // PAXOSSTORE_SIM_LIB_POSIX_CLOCKS_H_
