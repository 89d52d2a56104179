// Computes how long each note of a trace applies to its node.
#ifndef PAXOSSTORE_REPORTS_TRACE_NOTE_ENDS_H_
#define PAXOSSTORE_REPORTS_TRACE_NOTE_ENDS_H_

#include <optional>
#include <vector>

#include "sim/lib/trace/trace.h"

namespace paxosstore::reports {

// Returns the end of each element of `trace.notes`. A remark ends where it begins. A state ends at
// the next state of its node or when the node goes down, and is nullopt if neither happens.
std::vector<std::optional<sim::Moment>> NoteEnds(const sim::Trace& trace);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_TRACE_NOTE_ENDS_H_
