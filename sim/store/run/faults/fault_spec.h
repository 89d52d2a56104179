// The random faults of a run, and how often they happen. A family whose `every` is zero is off.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_

#include "sim/lib/faults/families.h"

namespace paxosstore::sim {

struct FaultSpec : FaultLimits {
  FaultRate crashes;
  // The rate of outages in which a whole zone loses power (with fewer than six nodes, a minority of
  // the nodes).
  FaultRate zone_outages;
  FaultRate pauses;

  // The next three families wait for a step of a node (a Milestone), such as storing a promise,
  // rather than for a random time.
  FaultRate aimed_faults;   // a crash, a pause, a lost link or a disk fault at a random milestone
  FaultRate crash_loops;    // a node crashes at the same point after each of several restarts
  FaultRate slow_threads;   // a node pauses briefly after each read or each message
  FaultRate planned_stops;  // a node drains as after SIGTERM, exits, and starts again
  // The chance that a membership change or a damaged disk gets an extra fault, which is triggered
  // by one of the steps of that change or of the disk's recovery.
  Ratio faults_at_steps;

  // Membership changes. If the nodes lie in zones, most of these changes move slots.

  // Membership changes made one at a time, each until it is done. The lengths are unused.
  FaultRate member_changes;
  // Pairs of simultaneous membership changes. Each operator gives up after the fault's length.
  FaultRate competing_changes;
  // Single random steps of membership changes, legal or not. Each is abandoned after the fault's
  // length.
  FaultRate arbitrary_changes;

  // The rates of the operator's procedures and mistakes, which need whole nodes. The lengths are
  // unused.
  FaultRate procedures;
  FaultRate mistakes;

  // Network partitions: between two sets of nodes, in one direction only, or around one node.
  FaultRate partitions;
  // Periods in which all links lose, duplicate, reorder and delay frames.
  FaultRate bad_links;
  FaultRate one_way_links;  // one direction of one link is blocked, loses messages or is slow
  FaultRate rings;          // the nodes form a ring in which each reaches only its neighbours
  FaultRate flapping;       // one link goes up and down
  FaultRate slow_links;     // one link is slower by up to `slow_link_max`
  // Periods in which the links from one node are limited to a random bandwidth of at least
  // `bandwidth_min` bytes per second.
  FaultRate bandwidth;
  FaultRate corruption;  // frames arrive damaged, and connections are reset
  // The rate at which one node's connections are reset. The lengths are unused.
  FaultRate connection_resets;

  // The rate of clock faults. Every node gets a drift and a wall clock error at the start, and each
  // fault gives one node new ones.
  FaultRate clocks;

  // The rate of disk stalls, during which no sync of one node completes.
  FaultRate disk_stalls;
  FaultRate slow_disks;
  FaultRate sync_errors;  // a sync fails, so the process restarts; lengths are unused
  FaultRate read_errors;  // periods in which some disk reads of one node fail
  FaultRate misreads;     // periods in which some disk reads return bytes from a wrong offset
  FaultRate full_disks;

  // Disk damage that the store can detect; the lengths in these rates are unused, except in
  // `lost_files`. All damage in a run hits the same random minority of the nodes, except that with
  // the chance `damage_anywhere` it may hit any node.
  FaultRate bit_rot;
  FaultRate lost_writes;
  FaultRate misdirected_writes;
  FaultRate lost_files;  // a file disappears, or reverts to its state at the start of the fault
  Ratio damage_anywhere{1, 8};

  // Disk damage that a node cannot detect by itself. Unless the store repairs itself from other
  // replicas, such damage may lose acknowledged data.
  FaultRate lost_tails;
  FaultRate lying_syncs;
  FaultRate rollbacks;  // when the fault ends, the disk reverts to its state at the fault's start
  FaultRate wipes;
  // The rate of double disk losses, in which a second node loses its disk while the first one
  // recovers. If the cluster tolerates only one damaged node, the same node loses its disk twice,
  // unless WorldOptions::majority_may_be_lost is set.
  FaultRate double_losses;
  FaultRate replacements;  // a new machine replaces a node; at the end the old machine comes back
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_FAULT_SPEC_H_
