#include "sim/lib/reports/trace/note_ends.h"

#include <cstdint>
#include <limits>
#include <map>

namespace paxsim::reports {

std::vector<std::optional<Moment>> NoteEnds(const Trace& trace) {
  std::vector<std::optional<Moment>> ends(trace.notes.size());
  std::map<NodeId, size_t> current;  // This maps a node to the index of its state in force.
  const auto end_state = [&](NodeId node, Moment at) {
    if (const auto state = current.extract(node)) ends[state.mapped()] = at;
  };
  auto change = trace.node_states.begin();
  const auto apply_changes_before = [&](uint64_t event) {
    for (; change != trace.node_states.end() && change->at.event < event; ++change) {
      if (change->state == TracedNode::State::kDown) end_state(change->node, change->at);
    }
  };
  for (size_t i = 0; i < trace.notes.size(); ++i) {
    const TracedNote& note = trace.notes[i];
    apply_changes_before(note.at.event);
    if (note.is_state) {
      end_state(note.node, note.at);
      current[note.node] = i;
    } else {
      ends[i] = note.at;
    }
  }
  apply_changes_before(std::numeric_limits<uint64_t>::max());
  return ends;
}

}  // namespace paxsim::reports
