// What a node knows about the health of the other nodes, and how many more of them may fail.
#ifndef PAXOSSTORE_NET_SERVER_CLUSTER_VIEW_H_
#define PAXOSSTORE_NET_SERVER_CLUSTER_VIEW_H_

#include <cstdint>
#include <map>
#include <optional>

#include "core/forward/replica_lifecycle.h"
#include "core/paxos/group.h"
#include "core/runtime/runtime.h"

namespace paxosstore::net {

struct ClusterView {
  struct Peer {
    bool connected = true;
    // Whether the peer is connected and, for all slots that both nodes hold, able to vote.
    bool voting = true;
    std::optional<Duration> round_trip;
  };

  // Combines this view with that of another shard, by taking the worse of each value.
  void Add(const ClusterView& other);

  // The lowest SpareReplicas of any slot. It is negative if some slot has no quorum.
  int spare_replicas = kReplicasMax;
  // Whether enough clocks agree for keys to expire.
  bool knows_time = true;
  // The other nodes that hold slots.
  std::map<NodeId, Peer> peers;
};

// Returns how many of the replicas `voting` may fail, whichever they are, before `group` has no
// quorum. The result is negative if they are not a quorum now.
int SpareReplicas(const Group& group, ReplicaSet voting);

// Returns the view of one shard. Call it on that shard's event loop.
ClusterView ClusterViewOf(const ReplicaLifecycle& lifecycle, const Network& network);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CLUSTER_VIEW_H_
