#include "sim/lib/faults/condition.h"

namespace paxosstore::sim {

bool Matches(const MilestoneEvent& event, const Condition& when) {
  return (event.milestone == when.milestone || event.special == when.milestone) &&
         (when.node.value() == 0 || when.node == event.node) &&
         (when.object.empty() || when.object == event.object) &&
         (when.entry.value() == 0 || when.entry == event.entry);
}

void WaitingFaults::Count(const MilestoneEvent& event) {
  for (auto waiting = waiting_.begin(); waiting != waiting_.end();) {
    if (!Matches(event, waiting->fault->when) || --waiting->times > 0) {
      ++waiting;
      continue;
    }
    on_met_(waiting->fault, event.node);
    waiting = waiting_.erase(waiting);
  }
}

}  // namespace paxosstore::sim
