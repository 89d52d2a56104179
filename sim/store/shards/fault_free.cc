#include "sim/store/shards/fault_free.h"

#include <algorithm>

namespace paxosstore::sim {

constexpr Duration kBootstrapTime = Milliseconds(150);

bool IsFaultFreeSince(World& world, Instant since) {
  const WorldOptions& options = world.options();
  if (options.link.loss.numerator != 0) return false;
  const Instant from = since -
                       std::max(options.shard.resend_after * 16, options.shard.heartbeat_every) -
                       LongestRoundTrip(options);
  // The nodes of a new cluster need some round trips to meet.
  if (since < Instant() + kBootstrapTime + LongestRoundTrip(options) * 16) return false;
  size_t stopping = 0;
  for (const NodeId node : world.nodes()) {
    if (world.host(node, ShardId(0)).stopping()) {
      if (++stopping > 1 || world.health().Among({node}, from) != NodeFault::kDown) return false;
    } else if (world.health().HealthyFrom(node).value_or(from) > from) {
      return false;
    }
  }
  return true;
}

bool IsUndisturbedSince(World& world, Instant since) {
  const Instant rare_until = world.no_gap().rare_choices_until();
  return (rare_until == Instant() || rare_until + Seconds(1) <= since) &&
         std::ranges::all_of(world.nodes(), [&](NodeId node) { return world.serving(node); }) &&
         IsFaultFreeSince(world, since);
}

bool WasNeverDisturbed(World& world) {
  const auto has_failed = [&](NodeId node) { return world.health().HealthyFrom(node).has_value(); };
  return world.no_gap().rare_choices_until() == Instant() &&
         std::ranges::none_of(world.nodes(), has_failed) && IsUndisturbedSince(world, world.now());
}

Duration LongestRoundTrip(const WorldOptions& options) {
  const auto longest = [](const LatencyModel& model) {
    return model.base + model.jitter + (model.tail.numerator > 0 ? model.tail_max : Duration());
  };
  const LinkOptions& link = options.link;
  const Duration one_way = longest(link.latency) + options.between_regions +
                           (link.reorder.numerator > 0 ? link.reorder_delay_max : Duration());
  return one_way * 2 + longest(options.disk.sync_latency);
}

ConfigurationId ConfigurationOfObject(const World& world, std::string_view object) {
  return world.ConfigurationOf(world.placement().ShardOfObject(object));
}

}  // namespace paxosstore::sim
