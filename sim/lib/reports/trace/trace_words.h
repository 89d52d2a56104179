// Names the numbers in a trace, and says which optional parts a trace has.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_WORDS_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_WORDS_H_

#include <paxsim/trace.h>

#include <string>
#include <string_view>

namespace paxsim::reports {

std::string_view EndName(TracedMessage::End end);
std::string_view EndName(TracedSync::End end);
std::string_view EndName(TracedOperation::End end);
std::string_view StateName(TracedNode::State state);
// "" for none.
std::string ObjectName(const Trace& trace, ObjectIndex object);

// Returns whether `trace` has states of replicas or chosen entries. Only such a trace is explained
// in terms of entries and ballots.
bool HasPaxosState(const Trace& trace);
// Returns whether any operation of `trace` lists the requests that its client sent.
bool HasAttempts(const Trace& trace);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_WORDS_H_
