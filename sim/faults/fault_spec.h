// The random faults of a run, and how often they happen. A family whose `every` is zero is off.
#ifndef PAXOSSTORE_SIM_FAULTS_FAULT_SPEC_H_
#define PAXOSSTORE_SIM_FAULTS_FAULT_SPEC_H_

#include "core/runtime/time.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// A family of faults. `every` is the mean interval between the starts of two faults in the whole
// cluster. A fault lasts a time drawn uniformly from [length_min, length_max]. A family may be
// limited to a part of the run, and to some nodes.
struct FaultRate {
  Duration every;
  Duration length_min = Milliseconds(50);
  Duration length_max = Milliseconds(1500);
  Duration from = {};   // no fault starts before this time of the run
  Duration until = {};  // no fault starts after this time; zero: no limit
  uint32_t nodes = 0;   // bit i: may hit node i+1; 0: any node
  bool on() const { return every.ns > 0; }
};

struct FaultSpec {
  // Process faults. A crash hits one node, or every node at once with the chance `crash_all_nodes`.
  // It happens at a random event, after the node's next message, or after its next sync. With the
  // chance `crash_during_start`, the node crashes again during its restart.
  FaultRate crashes;
  Ratio crash_all_nodes{1, 10};
  Ratio crash_during_start{1, 4};
  Ratio crash_keeps_cache{1, 5};  // only the process dies
  Ratio crash_before_sync{1, 4};  // the node crashes right after it has requested a sync
  FaultRate zone_outages;         // a zone loses power, or fewer than half of the nodes
  FaultRate pauses;

  // Aimed faults wait for a milestone of some node.
  FaultRate aimed_faults;   // a crash, a pause, a lost link or a disk fault at a random milestone
  FaultRate crash_loops;    // a node crashes at the same point in several successive lives
  FaultRate slow_threads;   // a node pauses briefly after each read or each message
  FaultRate planned_stops;  // a node drains as after SIGTERM, exits, and starts again
  // The chance that a change of members or a lost disk is followed by faults at its steps.
  Ratio faults_at_steps;

  // Changes of members. With zones, most of them move slots.
  FaultRate member_changes;     // sequential, each runs until it is done; lengths have no effect
  FaultRate competing_changes;  // two at once, by operators who give up after the length
  FaultRate arbitrary_changes;  // single unplanned steps, legal or not; given up after the length

  // Network faults.
  FaultRate partitions;  // two sides, one direction, or one node alone
  FaultRate bad_links;   // loss, duplication, reordering and latency, up to these limits
  Ratio loss_max{1, 5};
  Ratio duplicate_max{1, 5};
  Ratio reorder_max{1, 2};
  Duration latency_max = Milliseconds(50);
  FaultRate one_way_links;  // one direction of one link is blocked, loses messages or is slow
  FaultRate rings;          // each node reaches only its neighbours
  FaultRate flapping;       // one link goes up and down
  Duration flap_max = Milliseconds(60);
  FaultRate slow_links;  // one link is slower by up to `slow_link_max`
  Duration slow_link_max = Milliseconds(400);
  FaultRate bandwidth;  // the links of one node are limited to `bandwidth_min` bytes/s or more
  uint64_t bandwidth_min = 20'000;
  FaultRate corruption;  // frames arrive damaged, and connections are reset
  Ratio corrupt_max{1, 20};
  FaultRate connection_resets;  // lengths have no effect

  // Clock faults. All nodes get a drift and a wall clock error at the start, and new ones during
  // the run.
  FaultRate clocks;
  int64_t drift_max_ppm = 100'000;
  Duration jump_max = Seconds(3600);

  // Disk faults.
  FaultRate disk_stalls;
  FaultRate slow_disks;
  Duration slow_sync_max = Milliseconds(100);
  FaultRate sync_errors;  // then the process restarts; lengths have no effect
  FaultRate read_errors;  // some reads fail
  uint32_t read_error_percent_max = 40;
  FaultRate misreads;  // some reads return the bytes of another place
  uint32_t misread_percent_max = 10;
  FaultRate full_disks;

  // Damage on a disk that its store can detect. Lengths have no effect. It always hits the same
  // minority of the nodes, drawn for each seed, unless `damage_anywhere`.
  FaultRate bit_rot;
  FaultRate lost_writes;
  FaultRate misdirected_writes;
  FaultRate lost_files;  // a file disappears, or reverts to its state at the start of the fault
  Ratio damage_anywhere{1, 8};

  // Damage that a store alone cannot detect. Without repair it exceeds what the store promises.
  FaultRate lost_tails;
  FaultRate lying_syncs;
  FaultRate rollbacks;  // when the fault ends, the disk reverts to its state at the fault's start
  FaultRate wipes;
  // A second disk is lost while the first node recovers. If the cluster tolerates only one damaged
  // node, that node loses its disk twice, unless WorldOptions::majority_may_be_lost.
  FaultRate double_losses;
  FaultRate replacements;  // a new machine replaces a node; at the end the old machine comes back
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_FAULT_SPEC_H_
