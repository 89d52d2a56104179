// What the network of one shard says of itself, and whom it connects to: the members, and as guests
// the nodes that pass requests on.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_

#include <cstdint>
#include <vector>

#include "core/forward/route.h"
#include "net/server/node_facts.h"
#include "net/transport/tcp_network.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

// Shard s has the node's port peer_port + s. `process`: see net::Identity.
net::Identity IdentityOf(const NodeConfig& config, ShardId shard, Incarnation incarnation,
                         uint64_t process);
// `nodes`: AddressBook::ToDial. A node that is no member needs guests only to hear where the shard
// has gone, and in shard 0, whose connections carry pub/sub between all nodes.
std::vector<net::PeerAddress> PeersOf(const Route& route,
                                      const std::vector<net::NodeFacts::Peer>& nodes,
                                      bool may_have_moved);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_
