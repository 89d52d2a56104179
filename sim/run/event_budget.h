// The event budget decides when the phases of a run end early. Most bugs show within a few thousand
// events or not at all, so many short runs find more bugs than few long ones. Some bugs need a long
// history, so one seed in ten keeps its whole fault phase.
#ifndef PAXOSSTORE_SIM_RUN_EVENT_BUDGET_H_
#define PAXOSSTORE_SIM_RUN_EVENT_BUDGET_H_

#include <cstdint>

#include "core/runtime/time.h"
#include "sim/run/scenario.h"

namespace paxosstore::sim {

class EventBudget {
 public:
  // The budget is checked at this interval of virtual time.
  static constexpr Duration kCheckEvery = Milliseconds(10);
  // The calm phase may end when every client has had this many operations answered in it.
  static constexpr uint32_t kCalmOperations = 3;

  EventBudget(const Scenario& scenario, uint64_t seed);

  // Returns false if all phases have the lengths that the scenario gives.
  bool applies() const { return events_ > 0; }
  // Returns true if the fault phase ends at `now`, after `events` events of the run. The phase
  // always outlasts the events that the scenario lists.
  bool EndsFaults(Instant now, uint64_t events) const;
  // Returns true if the clients pause for the rest of the grace period, in which `events` events
  // have happened so far. Until then the cluster recovers under load.
  bool PausesClients(uint64_t events) const { return applies() && events >= events_ / 6; }

 private:
  const uint64_t events_;
  Instant faults_end_earliest_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_EVENT_BUDGET_H_
