#include "sim/store/oracles/fault_free.h"

#include <algorithm>

#include "core/replica/context/shard_options.h"

namespace paxosstore::sim {

constexpr Duration kBootstrapTime = Milliseconds(150);

bool IsFaultFreeSince(ObservedCluster& cluster, Instant since) {
  const WorldOptions& options = cluster.options();
  if (options.link.loss.numerator != 0) return false;
  const Instant from = since -
                       std::max(options.shard->resend_after * 16, options.shard->heartbeat_every) -
                       LongestRoundTrip(options);
  // The nodes of a new cluster need some round trips to meet.
  if (since < Instant() + kBootstrapTime + LongestRoundTrip(options) * 16) return false;
  size_t stopping = 0;
  for (const NodeId node : cluster.all_nodes()) {
    if (cluster.replica(node, ShardId(0)).stopping()) {
      if (++stopping > 1 || cluster.health().Among({node}, from) != NodeFault::kDown) return false;
    } else if (cluster.health().HealthyFrom(node).value_or(from) > from) {
      return false;
    }
  }
  return true;
}

bool IsUndisturbedSince(ObservedCluster& cluster, Instant since) {
  const Instant rare_until = cluster.rare_choices_until();
  return (rare_until == Instant() || rare_until + Seconds(1) <= since) &&
         std::ranges::all_of(cluster.all_nodes(),
                             [&](NodeId node) { return cluster.Serves(node); }) &&
         IsFaultFreeSince(cluster, since);
}

bool WasNeverDisturbed(ObservedCluster& cluster) {
  const auto has_failed = [&](NodeId node) {
    return cluster.health().HealthyFrom(node).has_value();
  };
  return cluster.rare_choices_until() == Instant() &&
         std::ranges::none_of(cluster.all_nodes(), has_failed) &&
         IsUndisturbedSince(cluster, cluster.Now());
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

ConfigurationId ConfigurationOfObject(const ObservedCluster& cluster, std::string_view object) {
  return cluster.ConfigurationOf(cluster.placement().ShardOfObject(object));
}

}  // namespace paxosstore::sim
