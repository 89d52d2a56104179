// Computes how long each note of a trace applies to its node.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_NOTE_ENDS_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_NOTE_ENDS_H_

#include <paxsim/trace.h>

#include <optional>
#include <vector>

namespace paxsim::reports {

// Returns the end of each element of `trace.notes`. A remark ends where it begins. A state ends at
// the next state of its node or when the node goes down, and is nullopt if neither happens.
std::vector<std::optional<Moment>> NoteEnds(const Trace& trace);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_NOTE_ENDS_H_
