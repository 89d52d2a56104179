#include "net/server/readiness.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/backend_snapshot.h"

namespace paxosstore::net {

std::optional<std::string> WhyNotReady(const ServerCore& core, const BackendSnapshot& snapshot) {
  // The backend alone is not enough: it assumes for a while that a peer that has just connected can
  // vote.
  const bool has_majority = core.backend->QuorumReachable() && snapshot.cluster.spare_replicas >= 0;
  const bool is_draining = core.draining_since.has_value();
  DECISION(kWholeNode, "judges its readiness (shutting down: {}, majority: {}, stalled shards: {})",
           is_draining, has_majority, snapshot.shards.shards_stalled);
  if (is_draining && !PLANTED_BUG(kReadyWhileDraining)) return "the node is shutting down";
  if (!has_majority && !PLANTED_BUG(kReadyWithoutMajority))
    return "the node reaches no majority for some or all keys";
  if (core.node.declarations.state == "reading")
    return "the node has not read the cluster's single_objects yet";
  if (snapshot.shards.shards_stalled > 0) return "the disk of the node does not keep up";
  if (snapshot.shards.shards_restoring > 0) return "the node has not restored all its data yet";
  // A node that was added to the cluster forgets with its disk that it holds any data.
  if (!core.node.holders.changed() &&
      std::ranges::count(core.node.placement->nodes(), core.node.self) == 0)
    return "the node has not received its slot assignment yet";
  return std::nullopt;
}

}  // namespace paxosstore::net
