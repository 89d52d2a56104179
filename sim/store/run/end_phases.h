// The optional last phases of a run, which follow once the replicas have converged: final reads,
// idle, repair, paths, throttle and failover. They test the work that a cluster does by itself, and
// that the clients of a run would otherwise hide or never wait for.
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
ORACLE_PROMISE(kShortPathsName, "requests take the shortest path",
               "An uncontended request takes only the round trips, messages and memory of its "
               "path, and is counted under that path.");
ORACLE_PROMISE(kInterruptionsName, "interrupted requests go on",
               "After lost messages or the stop of a proposer, a request ends within a few "
               "resends, and a pending entry is settled.");
ORACLE_PROMISE(kThrottleName, "repair yields to clients",
               "Repair takes its share of a node that clients use, and more of an unused one.");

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

// Returns true if several nodes have one shard, the links have no jitter and a sync takes
// kIdealSync. The latency of a request then shows its round trips. Only such a run has the next
// three phases (DrawIdealRun).
inline constexpr Duration kIdealSync = Nanoseconds(1500);
bool HasIdealTiming(const WorldOptions& options);

// Reads and writes new keys at random nodes, one node at a time. The run fails if a request costs
// more than its path should. `absent` is a node that is paused, or 0 if there is none.
// REQUIRES: the clients have stopped, and there is one shard.
void RunPathsPhase(World& world, NodeId absent);

// Lets node 3 copy some hashes after a lost disk, once without clients and once with them. The run
// fails unless the clients slow the copies down, and by no more than the share of repair allows.
// The times are judged only if ShardOptions::copy_piece_bytes is kThrottlePhasePieceBytes.
// REQUIRES: the clients have stopped, and there are three nodes with one shard.
void RunThrottlePhase(World& world, StoreInjector& injector);
inline constexpr uint32_t kThrottlePhasePieceBytes = 8 << 10;

// Loses messages or pauses the proposer at a random step of a request for a new key, many times.
// REQUIRES: the clients have stopped, and there is one shard.
void RunInterruptionPhase(World& world, StoreInjector& injector);

// Gives `node` a request for each command, whose first argument is its key. Returns the time until
// all have succeeded, or the time limit of requests. The history does not record them.
Duration TimeCommands(World& world, NodeId node, std::vector<std::vector<std::string>> commands);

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
