// In swarm testing, most of the randomly drawn scenarios get a focus: they load one part of
// the store heavily, and omit the faults under which that part is allowed to fail. Independent
// draws would hardly ever do both at once. A focus changes only what it needs, and the rest stays
// as it was drawn.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SWARM_FOCUS_H_
#define PAXOSSTORE_SIM_STORE_RUN_SWARM_FOCUS_H_

#include <paxsim/sim_random.h>

#include <cstdint>

#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// Each Draw...Run function gives `*scenario` one focus. It gets a scenario without faults, apart
// from planned membership changes.

// These functions change the scenario so that any stall of the healthy nodes is detected, with few
// faults or with heavy contention. Defined in swarm_stalls.cc.
void DrawQuietRun(RandomStream& random, Scenario* scenario);
void DrawIdealRun(RandomStream& random, Scenario* scenario);
void DrawPacedRun(RandomStream& random, Scenario* scenario);
void DrawContendedRun(RandomStream& random, Scenario* scenario);

// These functions change the scenario to stress request forwarding, failover or membership changes.
// Defined in swarm_focus_members.cc.
void DrawForwardingRun(RandomStream& random, Scenario* scenario);
void DrawPlannedChangesRun(RandomStream& random, Scenario* scenario);
void DrawInterruptedChangesRun(RandomStream& random, Scenario* scenario);

// These functions change the scenario to stress one kind of request: blocking commands, reads of a
// busy key, a write backlog, or large values. Defined in swarm_focus_requests.cc.
void DrawWaitersRun(RandomStream& random, Scenario* scenario);
void DrawMissedWakeUpsRun(RandomStream& random, Scenario* scenario);
void DrawTransactionsRun(RandomStream& random, Scenario* scenario);
void DrawLongTransactionsRun(RandomStream& random, Scenario* scenario);
void DrawBusyQueuesRun(RandomStream& random, Scenario* scenario);
void DrawLayoutsRun(RandomStream& random, Scenario* scenario);
void DrawLongReadsRun(RandomStream& random, Scenario* scenario);
void DrawScriptsRun(RandomStream& random, Scenario* scenario);
void DrawReadersRun(RandomStream& random, Scenario* scenario);
void DrawBacklogRun(RandomStream& random, Scenario* scenario);
void DrawLargeCollectionsRun(RandomStream& random, Scenario* scenario);
void DrawLargeValuesRun(RandomStream& random, Scenario* scenario);

// These functions change the scenario to stress disk damage and its repair. Defined in
// swarm_focus_repair.cc.
void DrawBusyRepairRun(RandomStream& random, Scenario* scenario);
void DrawMissedWritesRun(RandomStream& random, Scenario* scenario);
void DrawLostDiskRun(RandomStream& random, Scenario* scenario);
void DrawSlowCopiesRun(RandomStream& random, Scenario* scenario);
void DrawDamageRun(RandomStream& random, Scenario* scenario);
void DrawReplacedMachineRun(RandomStream& random, Scenario* scenario);

// These functions end the run with a load phase. Defined in swarm_focus_load.cc.
void DrawOverloadedRun(RandomStream& random, Scenario* scenario);
void DrawExpensiveRun(RandomStream& random, Scenario* scenario);

// Makes requests for many strings arrive at the same moment. This focus usually keeps the faults
// that were drawn. Defined in swarm_bundles.cc.
void DrawWideBundlesRun(RandomStream& random, Scenario* scenario);

// Gives the scenario a cluster of `nodes` nodes with a single shard and with repair enabled, and
// removes all random faults. `initial_members` (0: all nodes) and `parts` (the number of movable
// parts of the slots) are as in WorldOptions.
void SetShape(Scenario* scenario, uint32_t nodes, uint32_t initial_members = 0, uint32_t parts = 0);
// Makes the clients use a few lists as queues, with blocking commands.
void UseQueues(RandomStream& random, WorkloadSpec* workload);
// Returns a FaultRate with, on average, one fault every `every_ms` milliseconds. Each fault lasts
// up to `length_max_ms` milliseconds.
FaultRate RateOf(int64_t every_ms, int64_t length_max_ms);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SWARM_FOCUS_H_
