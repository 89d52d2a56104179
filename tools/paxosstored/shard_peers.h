// Connects the network of one shard: to the nodes that hold its objects, and, at those, also to the
// ones that only pass requests on.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_

#include <cstdint>

#include "absl/status/status.h"
#include "core/replica/group/placement.h"
#include "net/transport/tcp_network.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

// Shard s has the node's port peer_port + s.
[[nodiscard]] absl::Status ListenForPeers(const NodeConfig& config, ShardId shard,
                                          net::TcpNetwork* network);
// `process`: see net::Identity.
void StartWithPeers(const NodeConfig& config, const Placement& placement, ShardId shard,
                    Incarnation incarnation, uint64_t process, net::TcpNetwork* network);
// After a change of members. Where the file says that a node is goes before where it was added.
void FollowMembers(const NodeConfig& config, const Configuration& members, ShardId shard,
                   net::TcpNetwork* network);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SHARD_PEERS_H_
