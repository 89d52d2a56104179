// The causal order of a recorded run. An event comes after the event that scheduled it, after the
// sending of a message that it receives, and after the earlier events of its machine.
#ifndef PAXOSSTORE_SIM_LIB_TRACE_CAUSES_H_
#define PAXOSSTORE_SIM_LIB_TRACE_CAUSES_H_

#include <paxsim/trace.h>

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace paxsim {

// Returns the machine to which `event` belongs, or 0.
NodeId MachineOfEvent(const Trace& trace, const EventRecord& event);

// Maps each machine to the number of its last event in a set that is closed under causes.
using CausalPast = std::map<NodeId, uint64_t>;
// Returns the causal past of `events` and of the events in `past`.
CausalPast CausalPastOf(const Trace& trace, const std::vector<uint64_t>& events, CausalPast past);

// Returns `event`, its cause, the cause of that, and so on: at most `length_max` numbers.
std::vector<uint64_t> CauseChain(const Trace& trace, uint64_t event, size_t length_max);

// If `event` is a timer of a machine that ran for at least 1 ms, returns when it was set.
std::optional<Moment> TimerSetAt(const Trace& trace, uint64_t event);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TRACE_CAUSES_H_
