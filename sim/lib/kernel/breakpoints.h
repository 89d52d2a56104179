// The places at which `paxsim debug` stops a run. They have C names, so that gdb finds them in any
// build. Without a debugger they have no effect.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_BREAKPOINTS_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_BREAKPOINTS_H_

#include <cstdint>

namespace paxosstore::sim {

extern "C" {
// The debugger sets this to the number of the event before which paxsim_before_event is called.
extern volatile uint64_t paxsim_stop_event;
void paxsim_before_event();
// The judge calls this function when an oracle reports the violation that fails the run.
void paxsim_at_violation();
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_BREAKPOINTS_H_
