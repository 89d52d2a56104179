// The identity that the network of one shard announces, and the nodes that it connects to: the
// members and, as guests, the nodes that only forward requests.
#ifndef PAXOSSTORE_NET_NODE_SHARD_PEERS_H_
#define PAXOSSTORE_NET_NODE_SHARD_PEERS_H_

#include <cstdint>
#include <vector>

#include "core/cluster/route.h"
#include "net/node/config.h"
#include "net/server/node_facts.h"
#include "net/transport/tcp_network.h"

namespace paxosstore {

// Returns the identity that `shard` announces when it connects to other nodes. Shard s uses the
// node's peer_port + s. `process` is a random number that identifies this run of the process.
net::Identity IdentityOf(const NodeConfig& config, ShardId shard, Incarnation incarnation,
                         uint64_t process);
// Returns the peers that the shard connects to: its members, and the other `nodes` as guests (nodes
// that only forward requests). If this node is not a member, guests are included only if
// `may_have_moved`, to learn where the shard is now, and in shard 0, whose connections carry
// pub/sub between all nodes.
std::vector<net::PeerAddress> PeersOf(const Route& route,
                                      const std::vector<net::NodeFacts::Peer>& nodes,
                                      bool may_have_moved);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SHARD_PEERS_H_
