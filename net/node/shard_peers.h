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

// Shard s uses the node's peer_port + s. For `process`, see net::Identity.
net::Identity IdentityOf(const NodeConfig& config, ShardId shard, Incarnation incarnation,
                         uint64_t process);
// `nodes` is the result of AddressBook::ToDial. A non-member connects to guests only to learn where
// the shard has moved, and in shard 0, whose connections carry pub/sub between all nodes.
std::vector<net::PeerAddress> PeersOf(const Route& route,
                                      const std::vector<net::NodeFacts::Peer>& nodes,
                                      bool may_have_moved);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SHARD_PEERS_H_
