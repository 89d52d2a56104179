// A swarm draws the settings of the log and the engines that are not in thresholds.def, and how the
// disks and the power-cut probes behave.
//
// A run applies a few hundred small batches. So most sizes are drawn so small that segments, merges
// and hints come and go many times.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

// Returns `least` times one of the first `powers` powers of two.
uint64_t DrawScaled(RandomStream& random, uint64_t least, uint64_t powers) {
  return least << random.Below(powers);
}

Duration DrawMilliseconds(RandomStream& random, int64_t least, uint64_t powers) {
  return Milliseconds(least << random.Below(powers));
}

uint32_t DrawGarbagePercent(RandomStream& random) {
  return static_cast<uint32_t>(10 + 20 * random.Below(5));
}

void DrawLog(RandomStream& random, storage::StoreOptions* store) {
  store->segment_bytes = DrawScaled(random, 2 << 10, 6);
  store->zero_chunk_bytes = DrawScaled(random, 4 << 10, 5);
  store->garbage_percent_max = DrawGarbagePercent(random);
  if (random.Below(3) == 0) store->syncs_in_flight_max = 2 + random.Below(3);
  if (random.Below(2) == 0) store->spare_segments = static_cast<uint32_t>(random.Below(4));
  if (random.Below(3) == 0) store->seal_after = DrawMilliseconds(random, 2, 8);
  if (random.Below(6) == 0) store->hints = false;
}

// In two runs of three, one engine stores all objects and so gets all the work.
void DrawEngineRules(RandomStream& random, const WorkloadSpec& workload,
                     storage::EngineOptions* engines) {
  constexpr size_t kRulesMax = 12;
  // The LSM-tree has about as much code as the other two together.
  const auto draw_kind = [&random] {
    constexpr storage::EngineKind kKinds[] = {
        storage::EngineKind::kBitcask, storage::EngineKind::kMainDelta, storage::EngineKind::kLsm,
        storage::EngineKind::kBitcask, storage::EngineKind::kMainDelta, storage::EngineKind::kLsm,
        storage::EngineKind::kLsm};
    return kKinds[random.Below(std::size(kKinds))];
  };
  engines->otherwise = draw_kind();
  const bool mixed = random.Below(3) == 0;
  const std::vector<std::string> objects = ObjectNames(workload);
  // Without any rule, a scenario file would get the default rules.
  engines->rules = {{objects.front(), engines->otherwise}};
  for (size_t i = 1; mixed && i < std::min(objects.size(), kRulesMax); ++i) {
    engines->rules.push_back({objects[i], draw_kind()});
  }
}

void DrawBitcask(RandomStream& random, storage::BitcaskOptions* bitcask) {
  bitcask->segment_bytes = DrawScaled(random, 512, 5);
  bitcask->flush_bytes = DrawScaled(random, 64, 6);
  bitcask->flush_after = DrawMilliseconds(random, 4, 9);
  bitcask->cache_bytes = random.Below(2) * DrawScaled(random, 4 << 10, 4);
  bitcask->retry_after = DrawMilliseconds(random, 30, 5);
  bitcask->free_files = static_cast<uint32_t>(random.Below(4));
  bitcask->garbage_percent_max = DrawGarbagePercent(random);
}

void DrawLsm(RandomStream& random, storage::LsmOptions* lsm) {
  lsm->restart_interval = static_cast<uint32_t>(DrawScaled(random, 1, 5));
  lsm->compression = static_cast<storage::LsmCompression>(random.Below(3));
  lsm->filter_bits_per_key = static_cast<uint32_t>(random.Below(4) * 4);
  lsm->level1_bytes = DrawScaled(random, 64, 7);
  lsm->cache_bytes = random.Below(2) * DrawScaled(random, 512, 5);
  lsm->open_tables = static_cast<uint32_t>(DrawScaled(random, 1, 7));
  lsm->retry_after = DrawMilliseconds(random, 30, 5);
}

void DrawMainDelta(RandomStream& random, storage::MainDeltaOptions* main_delta) {
  main_delta->flush_bytes = DrawScaled(random, 64, 6);
  main_delta->flush_after = DrawMilliseconds(random, 4, 8);
  main_delta->retry_after = DrawMilliseconds(random, 30, 5);
  main_delta->log_file_bytes = DrawScaled(random, 512, 4);
  main_delta->garbage_percent_max = DrawGarbagePercent(random);
  main_delta->delta_bytes_min = DrawScaled(random, 64, 6);
  main_delta->delta_percent_max = static_cast<uint32_t>(DrawScaled(random, 12, 4));
  main_delta->delta_bytes_max = DrawScaled(random, 512, 5);
}

void DrawDisk(RandomStream& random, WorldOptions* world) {
  // With free space between once and twice the minimum, the stores can write, but try to save
  // space.
  if (random.Below(8) == 0) world->disk.free_bytes = world->store.free_bytes_min * 3 / 2;
  if (random.Below(3) != 0) world->disk.fills_within_bytes = DrawScaled(random, 256, 6);
  world->disk.other_files_per_rot = static_cast<uint32_t>(DrawScaled(random, 1, 4));
}

// The probes take about a fifth of the time of an average run.
void DrawProbes(RandomStream& random, Scenario* scenario) {
  if (random.Below(4) != 0) {
    scenario->world.read_one_batch_in = static_cast<uint32_t>(DrawScaled(random, 4, 3));
  }
  ProbeOptions* probe = &scenario->probe;
  probe->engines_one_in = DrawScaled(random, 16, 4);
  probe->damage_one_in = DrawScaled(random, 500, 4);
}

}  // namespace

void DrawStorage(RandomStream& random, Scenario* scenario) {
  WorldOptions* world = &scenario->world;
  DrawLog(random, &world->store);
  DrawEngineRules(random, scenario->workload, &world->engines);
  DrawBitcask(random, &world->engines.bitcask);
  DrawLsm(random, &world->engines.lsm);
  DrawMainDelta(random, &world->engines.main_delta);
  DrawDisk(random, world);
  DrawProbes(random, scenario);
}

}  // namespace paxosstore::sim
