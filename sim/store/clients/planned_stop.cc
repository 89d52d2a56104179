#include "sim/store/clients/planned_stop.h"

#include <algorithm>

#include "sim/store/clients/replies.h"

namespace paxosstore::sim::resp {

bool IsPlannedOnlySince(const ClusterFacts& cluster, Instant since) {
  const Duration drain_max = cluster.settings().drain_max;
  if (drain_max != Duration() && drain_max < Seconds(2)) return false;
  const auto members = std::ranges::count_if(
      cluster.Nodes(), [&](NodeId node) { return cluster.IsSettledMember(node); });
  return members >= 3 && cluster.FaultFreeSince(since) && !cluster.QuietSince(since);
}

std::optional<std::string> FindNeedlessUnknown(const ClusterFacts& cluster, Instant since,
                                               const model::Reply& reply) {
  // A command on several objects is not atomic, so any refusal may hit only some of its parts.
  if (FateOf(reply) != Fate::kUnknown || IsError(reply, "UNKNOWN done in part") ||
      !IsPlannedOnlySince(cluster, since)) {
    return std::nullopt;
  }
  return "without any fault, a command was answered " + reply.text;
}

}  // namespace paxosstore::sim::resp
