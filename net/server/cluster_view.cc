#include "net/server/cluster_view.h"

#include <algorithm>
#include <vector>

#include "core/replica/shard.h"

namespace paxosstore::net {

void ClusterView::Add(const ClusterView& other) {
  spare_replicas = std::min(spare_replicas, other.spare_replicas);
  knows_time &= other.knows_time;
  for (const auto& [node, seen] : other.peers) {
    Peer& peer = peers[node];
    peer.connected &= seen.connected;
    peer.voting &= seen.voting;
    peer.round_trip = std::max(peer.round_trip, seen.round_trip);
  }
}

int SpareReplicas(const Group& group, ReplicaSet voting) {
  if (group.handover.none())
    return static_cast<int>(voting.count()) - static_cast<int>(group.Majority());
  // A handover needs two of the old three replicas and two of the new three.
  const int staying = static_cast<int>((voting & ~group.handover).count());
  return staying + ((voting & group.handover) == group.handover ? 1 : 0) - 2;
}

ClusterView ClusterViewOf(const ReplicaLifecycle& lifecycle, const Network& network) {
  const Shard* const shard = lifecycle.member();
  const NodeId self = lifecycle.route().self;
  const std::vector<SlotGroup> groups =
      (shard != nullptr ? shard->configuration() : lifecycle.route().members).AllGroups();
  const std::vector<ReplicaSet> voters =
      shard != nullptr ? shard->VotersByGroup() : std::vector<ReplicaSet>();
  ClusterView view;
  view.knows_time = shard == nullptr || shard->KnowsTime();
  for (size_t i = 0; i < groups.size(); ++i) {
    // Only the replicas of a group report to each other whether they vote. For any other group, a
    // connection has to suffice.
    const bool is_held = shard != nullptr && groups[i].Has(self);
    ReplicaSet voting;
    for (ReplicaIndex at = 0; at < groups[i].nodes.size(); ++at) {
      const NodeId node = groups[i].nodes[at];
      if (node == self) {
        voting[at] = is_held && voters[i][at];
        continue;
      }
      ClusterView::Peer& peer = view.peers[node];
      peer.connected = network.Connected(node);
      voting[at] = peer.connected && (!is_held || voters[i][at]);
      peer.voting &= voting.test(at);
      if (is_held && peer.connected) peer.round_trip = shard->RoundTripTo(node);
    }
    view.spare_replicas =
        std::min(view.spare_replicas, SpareReplicas(groups[i].Replicas(), voting));
  }
  return view;
}

}  // namespace paxosstore::net
