// A swarm draws which fault families occur, and how often.
#include <algorithm>

#include "sim/run/swarm.h"

namespace paxosstore::sim {
namespace {

// Off for half of the seeds; else quartered to quadrupled.
void DrawRate(RandomStream& random, FaultRate* rate) {
  const bool on = random.Below(2) == 0;
  const int64_t quarters = int64_t{1} << random.Below(5);
  const uint64_t stretch = random.Below(3);
  if (!on) {
    rate->every = {};
    return;
  }
  rate->every = rate->every * quarters / 4;
  rate->length_max = std::max(rate->length_min, rate->length_max * (int64_t{1} << stretch) / 2);
}

}  // namespace

void DrawFaults(RandomStream& random, Scenario* scenario) {
  FaultSpec* faults = &scenario->faults;
  DrawRate(random, &faults->crashes);
  DrawRate(random, &faults->pauses);
  DrawRate(random, &faults->partitions);
  DrawRate(random, &faults->bad_links);
  DrawRate(random, &faults->clocks);
  DrawRate(random, &faults->disk_stalls);
  DrawRate(random, &faults->slow_disks);
  DrawRate(random, &faults->sync_errors);
  faults->crash_all_nodes = {random.Below(4), 10};
  faults->crash_during_start = {random.Below(4), 4};
  faults->crash_keeps_cache = {random.Below(4), 5};
  for (FaultRate* rate :
       {&faults->zone_outages, &faults->rings, &faults->flapping, &faults->slow_links,
        &faults->bandwidth, &faults->corruption, &faults->connection_resets, &faults->read_errors,
        &faults->misreads, &faults->full_disks, &faults->bit_rot, &faults->lost_writes,
        &faults->misdirected_writes, &faults->lost_tails, &faults->lying_syncs, &faults->rollbacks,
        &faults->wipes, &faults->lost_files}) {
    DrawRate(random, rate);
  }
}

}  // namespace paxosstore::sim
