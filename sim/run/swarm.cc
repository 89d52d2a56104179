// What a seed of a swarm scenario draws. Most bugs need few kinds of faults, at odd rates, on an
// odd configuration; a fixed mixture would hardly ever produce it.
#include <algorithm>
#include <cstddef>
#include <string>

#include "sim/run/scenario.h"
#include "sim/sim_random.h"
#include "sim/workload/commands/forms.h"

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

void DrawFaults(RandomStream& random, FaultSpec* faults) {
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

void DrawCluster(RandomStream& random, WorldOptions* world) {
  const uint32_t size = random.Below(3) == 0 ? 5 : 3;
  if (!HasZones(*world)) (world->founders > 0 ? world->founders : world->nodes) = size;
  world->nodes = std::max(world->nodes, world->founders);
  world->shards = static_cast<uint32_t>(1 + random.Below(2));
  if (random.Below(3) == 0) world->shard.batch_commands_max = 1 + random.Below(3);
  if (random.Below(4) == 0) world->shard.queue_per_object_max = 1 + random.Below(4);
  if (random.Below(3) == 0) world->shard.resident_objects_max = random.Below(4);
  if (random.Below(4) == 0) world->shard.request_window = 1 + random.Below(4);
  if (random.Below(3) == 0) world->shard.anti_entropy_objects = 1 + random.Below(3);
  if (random.Below(3) == 0) world->store.group_bytes_max = 256 << random.Below(4);
  if (random.Below(3) == 0) world->store.syncs_in_flight_max = 2 + random.Below(3);
  world->store.segment_bytes = uint64_t{16} << (10 + random.Below(4));
  world->disk.sync_latency.base = Microseconds(20 << random.Below(6));
  world->link.latency.base = Microseconds(20 << random.Below(8));
  world->link.latency.jitter = Microseconds(20 << random.Below(8));
  if (random.Below(3) == 0) world->store.spare_segments = static_cast<uint32_t>(random.Below(2));
  if (random.Below(4) == 0) world->shard.request_timeout = Milliseconds(100 << random.Below(4));
  if (random.Below(3) == 0) world->shard.unanimous_writes = false;
}

void DrawWorkload(RandomStream& random, WorkloadSpec* workload) {
  workload->clients = static_cast<uint32_t>(1 + random.Below(8));
  workload->objects = static_cast<uint32_t>(1 + random.Below(12));
  workload->hot = {random.Below(4), 4};
  workload->sticky = {random.Below(5), 4};
  workload->think = Milliseconds(int64_t{2} << random.Below(5));
  workload->tagged_of_ten = static_cast<uint32_t>(random.Below(6));
  for (const CommandForm& form : StringForms().commands) {
    if (form.weight == 0) continue;  // only for scenarios that ask for it
    if (random.Below(3) != 0) {
      workload->mix.push_back({std::string(form.command), form.weight});
    } else if (form.command == "get" || form.command == "set") {  // never without both
      workload->mix.push_back({std::string(form.command), 5});
    }
  }
  if (random.Below(2) == 0) workload->loss = {random.Below(10), 100};
}

// A third of the seeds have other types than strings, in any share.
void DrawTypes(RandomStream& random, WorkloadSpec* workload) {
  if (random.Below(3) != 0) return;
  uint64_t left = 10;
  for (size_t type = 1; type < workload->of_ten.size(); ++type) {
    workload->of_ten[type] = static_cast<uint32_t>(random.Below(left + 1));
    left -= workload->of_ten[type];
  }
  workload->wrong_type = {random.Below(6), 100};
}

// How elements get into the engines, and from replica to replica. Without collections none of it
// counts.
void DrawElements(RandomStream& random, ShardOptions* shard) {
  if (random.Below(2) == 0) shard->kept_entries = static_cast<uint32_t>(random.Below(8));
  if (random.Below(2) == 0) shard->copy_piece_bytes = 16 << random.Below(8);
  if (random.Below(3) == 0) shard->copy_bytes_per_second = uint64_t{1000} << random.Below(10);
  if (random.Below(3) == 0) shard->copies_max = static_cast<uint32_t>(1 + random.Below(3));
  if (random.Below(3) == 0) shard->apply_entries_max = static_cast<uint32_t>(1 + random.Below(8));
  if (random.Below(3) == 0) shard->apply_after = Milliseconds(int64_t{1} << random.Below(10));
}

// In a quarter of the seeds, keys are deleted often and their tombstones are removed soon.
void DrawTombstones(RandomStream& random, Scenario* scenario) {
  if (random.Below(4) != 0) return;
  scenario->world.shard.tombstone_lifetime = Milliseconds(int64_t{10} << random.Below(6));
  WorkloadSpec& workload = scenario->workload;
  workload.slots = static_cast<uint32_t>(1 + random.Below(3));
  std::erase_if(workload.mix, [](const CommandWeight& one) { return one.command == "del"; });
  workload.mix.push_back({"del", 40});
}

// Off for half of the seeds.
Ratio DrawBuggify(RandomStream& random) {
  const bool on = random.Below(2) == 0;
  return {on ? 1 + random.Below(40) : 0, 100};
}

}  // namespace

Scenario DrawSwarm(const Scenario& scenario, uint64_t seed) {
  Scenario drawn = scenario;
  if (!scenario.swarm) return drawn;
  drawn.swarm = false;  // to draw from what was drawn would be another scenario
  RandomStream faults(SubSeed(seed, "swarm faults"), nullptr);
  RandomStream cluster(SubSeed(seed, "swarm cluster"), nullptr);
  RandomStream workload(SubSeed(seed, "swarm workload"), nullptr);
  DrawFaults(faults, &drawn.faults);
  DrawCluster(cluster, &drawn.world);
  DrawWorkload(workload, &drawn.workload);
  RandomStream elements(SubSeed(seed, "swarm elements"), nullptr);
  DrawTypes(elements, &drawn.workload);
  DrawElements(elements, &drawn.world.shard);
  RandomStream tombstones(SubSeed(seed, "swarm tombstones"), nullptr);
  DrawTombstones(tombstones, &drawn);
  RandomStream buggify(SubSeed(seed, "swarm buggify"), nullptr);
  if (!drawn.buggify.has_value()) drawn.buggify = DrawBuggify(buggify);
  return drawn;
}

}  // namespace paxosstore::sim
