// Finds the milestones of the store in the reports that its nodes send to the oracles.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_REPORT_MILESTONES_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_REPORT_MILESTONES_H_

#include <paxsim/injector.h>

#include "sim/store/library.h"
#include "sim/store/oracles/report.h"
#include "sim/store/shards/store_milestones.h"

namespace paxosstore::sim {

// Returns the milestone that `report` shows, with its node, object and entry.
MilestoneEvent EventOf(const Report& report);
// Returns true if `report` shows the milestone that `when` waits for, with a matching node, object
// and entry.
bool Meets(const Report& report, const Condition& when);
// Returns true if the milestone that `when` waits for can be seen only in the nodes' reports to the
// oracles, and not through Simulation::Reach.
bool NeedsReports(const Condition& when);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_REPORT_MILESTONES_H_
