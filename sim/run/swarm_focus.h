// About half of the seeds of a swarm have a focus: they load one part of the store heavily, and
// omit the faults under which that part is allowed to fail. Independent draws would hardly ever
// do both at once. A focus changes only what it needs, and the rest stays as it was drawn.
#ifndef PAXOSSTORE_SIM_RUN_SWARM_FOCUS_H_
#define PAXOSSTORE_SIM_RUN_SWARM_FOCUS_H_

#include <cstdint>

#include "sim/kernel/sim_random.h"
#include "sim/run/scenario.h"

namespace paxosstore::sim {

// Each of these functions gets a scenario without faults, apart from planned changes of members.

// swarm_stalls.cc
void DrawQuietRun(RandomStream& random, Scenario* scenario);
void DrawPacedRun(RandomStream& random, Scenario* scenario);
void DrawContendedRun(RandomStream& random, Scenario* scenario);

// swarm_focus_members.cc
void DrawForwardingRun(RandomStream& random, Scenario* scenario);
void DrawFailoverRun(RandomStream& random, Scenario* scenario);
void DrawPlannedChangesRun(RandomStream& random, Scenario* scenario);
void DrawInterruptedChangesRun(RandomStream& random, Scenario* scenario);

// swarm_focus_requests.cc
void DrawWaitersRun(RandomStream& random, Scenario* scenario);
void DrawReadersRun(RandomStream& random, Scenario* scenario);
void DrawBacklogRun(RandomStream& random, Scenario* scenario);
void DrawLargeValuesRun(RandomStream& random, Scenario* scenario);

// swarm_focus_repair.cc
void DrawBusyRepairRun(RandomStream& random, Scenario* scenario);
void DrawLostDiskRun(RandomStream& random, Scenario* scenario);
void DrawDamageRun(RandomStream& random, Scenario* scenario);

// Replaces the drawn shape of the cluster by one with a single shard. The arguments are those of
// WorldOptions. The cluster repairs itself, and its members do not change.
void SetShape(Scenario* scenario, uint32_t nodes, uint32_t initial_members = 0, uint32_t parts = 0);
// Makes the clients use a few lists as queues, with blocking commands.
void UseQueues(RandomStream& random, WorkloadSpec* workload);
// Returns a rate of one fault in `every_ms` milliseconds, which lasts up to `length_max_ms`.
FaultRate RateOf(int64_t every_ms, int64_t length_max_ms);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_SWARM_FOCUS_H_
