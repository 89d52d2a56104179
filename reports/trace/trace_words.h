// Names the numbers in a trace, and says which optional parts a trace has.
#ifndef PAXOSSTORE_REPORTS_TRACE_TRACE_WORDS_H_
#define PAXOSSTORE_REPORTS_TRACE_TRACE_WORDS_H_

#include <string>
#include <string_view>

#include "sim/lib/trace/trace.h"

namespace paxosstore::reports {

std::string_view EndName(sim::TracedMessage::End end);
std::string_view EndName(sim::TracedSync::End end);
std::string_view EndName(sim::TracedOperation::End end);
std::string_view StateName(sim::TracedNode::State state);
// "" for none.
std::string ObjectName(const sim::Trace& trace, sim::ObjectIndex object);

// Returns whether `trace` has states of replicas or chosen entries. Only such a trace is explained
// in terms of entries and ballots.
bool HasPaxosState(const sim::Trace& trace);
// Returns whether any operation of `trace` lists the requests that its client sent.
bool HasAttempts(const sim::Trace& trace);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_TRACE_TRACE_WORDS_H_
