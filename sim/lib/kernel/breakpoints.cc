#include "sim/lib/kernel/breakpoints.h"

namespace paxosstore::sim {

volatile uint64_t paxsim_stop_event = 0;

// The functions have different side effects, so that they are neither removed nor merged.
[[gnu::noinline]] void paxsim_before_event() { paxsim_stop_event = 0; }
[[gnu::noinline]] void paxsim_at_violation() { paxsim_stop_event = UINT64_MAX; }

}  // namespace paxosstore::sim
