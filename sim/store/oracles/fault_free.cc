#include "sim/store/oracles/fault_free.h"

#include <algorithm>

#include "core/replica/context/shard_options.h"

namespace paxosstore::sim {

constexpr Duration kBootstrapTime = Milliseconds(150);

bool Judges(paxsim::Tally& tally, Exemption exemption) {
  exemption == nullptr ? tally.Judged() : tally.Exempt(exemption);
  return exemption == nullptr;
}

bool MadeRareChoice(const ObservedCluster& cluster, Instant since,
                    std::initializer_list<RareChoice> choices) {
  static constexpr paxsim::BuggifyPoint kPoints[] = {
#define PAXOSSTORE_BUGGIFY(name, what) paxsim::NamedAfterConstant<paxsim::BuggifyPoint>(#name),
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
  };
  return cluster.buggify() != nullptr && std::ranges::any_of(choices, [&](RareChoice choice) {
           return cluster.buggify()->HasFired(kPoints[static_cast<size_t>(choice)], since);
         });
}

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

Exemption DisturbanceSince(ObservedCluster& cluster, Instant since) {
  const auto serves = [&](NodeId node) { return cluster.Serves(node); };
  if (!std::ranges::all_of(cluster.all_nodes(), serves) || !IsFaultFreeSince(cluster, since))
    return kRecentFault;
  using enum RareChoice;
  const bool is_delayed = MadeRareChoice(
      cluster, since - Seconds(1),
      {kNoticeIgnored, kRefuseEarly, kOneAtATime, kSmallWindow, kEarlyTimeout, kNoBackoff,
       kResendAtOnce, kEvictAtOnce, kTinyGroup, kWriteLater, kSegmentEarly});
  return is_delayed ? kRareChoiceMade : nullptr;
}

bool HasAllVotes(const ObservedReplica& replica) {
  if (replica.shard() == nullptr) return false;
  const Generations generations = replica.generations();
  return generations.announced && generations.knows_all &&
         replica.entries().counts().recovering == 0;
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
