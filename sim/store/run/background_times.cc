#include "sim/store/run/background_times.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "storage/log/format.h"

namespace paxosstore::sim {
namespace {

// One step of the scrubber reads about this many bytes at most.
constexpr uint64_t kScrubbedBytesPerStep = 4 << 20;

// Returns the number of steps of a round, including the step that finds its end.
int64_t StepsFor(uint64_t amount, uint64_t per_step) {
  return static_cast<int64_t>(amount / std::max<uint64_t>(per_step, 1)) + 1;
}

// Returns the largest value of each counter over all engines, except those of guests.
EngineStats LargestEngine(ObservedCluster& cluster) {
  EngineStats largest;
  for (const NodeId node : cluster.all_nodes()) {
    for (const ShardId shard : cluster.shards()) {
      const ObservedReplica& replica = cluster.replica(node, shard);
      if (replica.shard() == nullptr) continue;
      const EngineStats stats = replica.engine().stats();
      largest.objects = std::max(largest.objects, stats.objects);
      largest.live_bytes = std::max(largest.live_bytes, stats.live_bytes + stats.unflushed_bytes);
    }
  }
  return largest;
}

// Returns the size of the largest log, in bytes. The logs of a whole node count as one.
uint64_t LargestLog(ObservedCluster& cluster) {
  uint64_t largest = 0;
  for (const NodeId node : cluster.all_nodes()) {
    for (const ShardId shard : cluster.shards()) {
      const DiskModel& disk = cluster.replica(node, shard).disk();
      uint64_t bytes = 0;
      for (const std::string& file : disk.DurableNames()) {
        if (storage::ParseSlotName(file.substr(file.rfind('/') + 1)).has_value())
          bytes += disk.DurableSize(file).value_or(0);
      }
      largest = std::max(largest, bytes);
    }
  }
  return largest;
}

}  // namespace

bool HasSlowRepair(const WorldOptions& options) {
  return options.shard->anti_entropy_every >= kSlowRepairEvery;
}

Duration ExchangeTime(const WorldOptions& options) {
  const auto longest = [](const LatencyModel& model) { return model.base + model.jitter; };
  return (longest(options.link.latency) + options.between_regions) * 2 +
         longest(options.disk.sync_latency);
}

BackgroundTimes BackgroundTimesOf(ObservedCluster& cluster) {
  const ShardOptions& shard = *cluster.options().shard;
  const uint64_t objects = cluster.oracles().ledger().objects().size();
  const EngineStats engine = LargestEngine(cluster);
  const auto collections = static_cast<int64_t>(engine.objects);
  const Duration exchange = ExchangeTime(cluster.options());
  const int64_t compare_steps = StepsFor(objects, THRESHOLD(kComparerSkips, UINT64_MAX));
  const int64_t collect_steps =
      StepsFor(objects, std::min<uint64_t>({THRESHOLD(kCollectedObjects, UINT64_MAX),
                                            THRESHOLD(kCollectorProposals, UINT64_MAX),
                                            THRESHOLD(kVisitedTombstones, UINT64_MAX)}));
  const Duration per_object = Seconds(1) / std::max(shard.inventory_rate, 1u) + exchange;
  const auto bytes = static_cast<int64_t>(engine.live_bytes);
  const auto bytes_per_ms = std::max<int64_t>(shard.copy_bytes_per_second / 1000, 1);
  BackgroundTimes times;
  times.anti_entropy_round =
      shard.anti_entropy_every * StepsFor(objects, shard.anti_entropy_objects);
  times.scrub_round =
      shard.anti_entropy_every *
      (StepsFor(objects, shard.scrub_objects) +
       StepsFor(LargestLog(cluster), THRESHOLD(kScrubbedBytes, kScrubbedBytesPerStep)));
  times.compare_round = shard.anti_entropy_every *
                        (compare_steps + collections + StepsFor(bytes, shard.compare_bytes));
  times.inventory = per_object * static_cast<int64_t>(objects);
  times.copy = Milliseconds(bytes / bytes_per_ms) +
               exchange * (collections + StepsFor(bytes, shard.copy_piece_bytes));
  // A collector visits a slot twice for each batch, and may wait for two lifetimes each time.
  times.collection = shard.tombstone_lifetime * 4 * (collect_steps + 1);
  return times;
}

}  // namespace paxosstore::sim
