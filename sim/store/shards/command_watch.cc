#include "sim/store/shards/command_watch.h"

#include <algorithm>

#include "core/model/limits.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {
namespace {

StoreTime::Cluster ClocksOf(World* world) {
  const WorldOptions& options = world->options();
  const LatencyModel& link = options.link.latency;
  const Duration lag_max =
      Seconds(1) + (link.base + link.jitter + link.tail_max + options.between_regions) * 2;
  // Changes of members keep at least three replicas.
  const bool alone = options.nodes == 1;
  // A new member has not yet received the other clocks, and a lossy link may lose any number of
  // messages.
  const bool can_settle = options.initial_members == 0 && options.link.loss.numerator == 0;
  const Duration settling = options.shard.heartbeat_every * 2 + lag_max;
  return {options.nodes, SimClock::kWallStart, lag_max, alone, [world, can_settle, settling] {
            // A test that causes faults without the injector does not report all of them.
            if (!can_settle || !world->no_gap().has_begun()) return false;
            return std::ranges::all_of(world->nodes(), [&](NodeId node) {
              const Instant healthy_from = world->health().HealthyFrom(node).value_or(Instant());
              return world->serving(node) && healthy_from + settling <= world->now();
            });
          }};
}

}  // namespace

// The size limit is not checked in runs with guests, because a guest does not receive that option.
CommandWatch::CommandWatch(World* world)
    : requests(world->options().objects),
      store_time(&world->judge(), ClocksOf(world)),
      size_limit(&world->judge(), world->options().guests == nullptr
                                      ? world->options().shard.object_bytes_max
                                      : model::kObjectBytesMax) {}

std::optional<std::string> CommandWatch::FindExpiredKey(const std::string& object,
                                                        const std::vector<ReplicaState>& replicas,
                                                        Instant now) const {
  const std::optional<int64_t> now_ms = store_time.AgreedTimeMs(now);
  if (!now_ms.has_value() || replicas.empty() || replicas[0].log.chosen_value == nullptr) return {};
  const auto state = model::DecodeObjectState(replicas[0].log.chosen_value->payload);
  const model::StoredKeys keys = state.ok() ? CountKeys(*state) : model::StoredKeys();
  if (keys.expiring == 0 || keys.first_expiry_ms >= *now_ms) return std::nullopt;
  return object + " still has a key that expired " +
         std::to_string(*now_ms - keys.first_expiry_ms) + " ms ago";
}

}  // namespace paxosstore::sim
