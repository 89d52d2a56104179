// Puts the lists of a Trace into words, and into one order.
#ifndef PAXOSSTORE_SIM_LIB_TRACE_TRACE_LINES_H_
#define PAXOSSTORE_SIM_LIB_TRACE_TRACE_LINES_H_

#include <paxsim/trace.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// One element of a Trace in words. An operation has one line for its start and one for its end.
struct TraceLine {
  enum class List : uint8_t {
    kFaults,
    kNodeStates,
    kOperations,
    kNotes,
    kDecisions,
    kSyncs,
    kStates,
    kMessages,
    kChosen
  };
  List list;
  size_t row;  // the index in that list
  Moment at;
  NodeId node;       // the machine that acts, or 0
  std::string text;  // begins with the name of whoever acts
  ObjectIndex object = kNoObject;
  EntryNumber entry = {};
};

// Returns the notes and the decisions of `trace` in the order in which they were recorded.
std::vector<TraceLine> NotesAndDecisions(const Trace& trace);
// Returns the lines of `trace` in the order of events, without background messages.
std::vector<TraceLine> LinesOf(const Trace& trace);

// Returns the name of a machine, such as "n2".
std::string MachineName(const Trace& trace, NodeId machine);
// Returns `text` without quoted parts and without the words that contain digits. Lines that differ
// only in their values have the same pattern.
std::string PatternOf(std::string_view text);

// Returns the node that still owes an answer to `operation` at the end of the run, or 0. The client
// may have given up.
NodeId WaitsAt(const Trace& trace, const TracedOperation& operation);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TRACE_TRACE_LINES_H_
