// A swarm draws the settings and internal limits of a shard.
#include <algorithm>

#include "sim/run/swarm.h"

namespace paxosstore::sim {
namespace {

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

}  // namespace

void DrawSettings(RandomStream& random, Scenario* scenario) {
  DrawElements(random, &scenario->world.shard);
  DrawTombstones(random, scenario);
}

}  // namespace paxosstore::sim
