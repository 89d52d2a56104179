// The event budget decides when the phases of a run end early. Most bugs show within a few thousand
// events or not at all, so many short runs find more bugs than few long ones. Some bugs need a long
// history, so one seed in ten keeps its whole fault phase.
#ifndef PAXOSSTORE_SIM_STORE_RUN_EVENT_BUDGET_H_
#define PAXOSSTORE_SIM_STORE_RUN_EVENT_BUDGET_H_

#include <cstdint>

#include "core/runtime/time.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

class EventBudget {
 public:
  // The interval of virtual time at which a run checks whether its event budget ends the current
  // phase.
  static constexpr Duration kCheckEvery = Milliseconds(10);
  // The calm phase (the fault-free phase after the grace period) may end early once every client
  // has had this many operations answered in it.
  static constexpr uint32_t kCalmOperations = 3;

  EventBudget(const Scenario& scenario, uint64_t seed);

  // Returns true if the scenario has an event budget, so that phases may end before their
  // configured lengths.
  bool applies() const { return events_ > 0; }
  // Returns true if the fault phase should end at `now`, when the run has executed `events`
  // simulator events. The phase never ends before the fixed faults in Scenario::events.
  bool EndsFaults(Instant now, uint64_t events) const;
  // Returns true if the grace period (the recovery time after the faults end) has used up its share
  // of the budget with `events` events. The clients then pause for the rest of that period.
  bool PausesClients(uint64_t events) const { return applies() && events >= events_ / 6; }

 private:
  const uint64_t events_;
  Instant faults_end_earliest_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_EVENT_BUDGET_H_
