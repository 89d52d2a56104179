// The optional last phases of a run, which follow once the replicas have converged: final reads,
// idle, repair and failover. They test the work that a cluster does by itself, and that the clients
// of a run would otherwise hide or never wait for.
#ifndef PAXOSSTORE_SIM_STORE_RUN_END_PHASES_H_
#define PAXOSSTORE_SIM_STORE_RUN_END_PHASES_H_

#include "core/runtime/runtime.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/scenario.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kBackgroundWorkEndsName, "background work ends",
               "Without clients, every member becomes complete, keeps to its memory limits, and "
               "removes its tombstones and damaged files.");
ORACLE_PROMISE(kWaitersInOrderName, "waiters are served in order",
               "An element goes at once to the request that has been blocked longest, at whichever "
               "node, or soon to another one if that node fails.");
ORACLE_PROMISE(kFailoverName, "failover is quick",
               "A node that stops costs the next request at most two round trips.");
ORACLE_PROMISE(
    kRepairEndsName, "repair ends under load",
    "Damage that nobody reads is found and repaired in bounded time, even while clients write.");

// Reads all keys of each object that clients have used, at one replica or at all of them, and adds
// the reads to the history as operations of client 0. The run fails if a healthy replica cannot
// read. REQUIRES: the faults are over, and the clients have stopped.
void ReadAllKeys(World& world, const WorkloadSpec& spec, bool at_every_replica);

// Returns null if the idle, repair and failover phases can be run on `world`: no node runs another
// build in a separate process, and no node has damage that it may be unable to repair.
Exemption FindObstacleToEndPhases(World& world);

// Returns true if the cluster has at least three nodes, all in one region.
bool SuitsFailoverPhase(const WorldOptions& options);

// Measures in `cases` cases how much longer a request takes just after a node has stopped without
// closing its connections. The run fails if that is more than the round trips of the slower path.
// The phase restarts the nodes, and gives links and disks steady latencies while it lasts.
// REQUIRES: the clients have stopped, and SuitsFailoverPhase.
void RunFailoverPhase(World& world, StoreInjector& injector, int cases);

// Leaves the cluster without load until it has finished its background work and is quiet
// (sim/store/oracles/idle.h). The run fails if that exceeds a time limit derived from the settings.
// REQUIRES: the clients have stopped, and the replicas have converged.
void RunIdlePhase(World& world);

// Damages one replica while a writer keeps the cluster busy. No client reads the damaged objects.
// The run fails unless the cluster finds and repairs the damage within a time limit derived from
// the settings. The last writes may still be in progress at the end.
// REQUIRES: the idle phase has passed.
void RunRepairPhase(World& world, StoreInjector& injector, const RepairSpec& spec);

// Blocks random requests on one object at random nodes, and adds elements one by one, the last one
// while a node fails. The run fails if a request is served late, out of turn or without a cause.
// REQUIRES: the failover phase has passed, and the replicas have converged.
void RunWaitersPhase(World& world, StoreInjector& injector);

// Gives all links the fixed latency `one_way` and makes all syncs fast, until RestoreLatencies.
void SetSteadyLatencies(World& world, StoreInjector& injector, Duration one_way);
void RestoreLatencies(World& world, StoreInjector& injector);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_END_PHASES_H_
