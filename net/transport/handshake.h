// The handshake of a new connection: what each side says about itself, and how the other side
// checks it.
#ifndef PAXOSSTORE_NET_TRANSPORT_HANDSHAKE_H_
#define PAXOSSTORE_NET_TRANSPORT_HANDSHAKE_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/wire/codec.h"
#include "net/transport/bootstrap.h"
#include "net/transport/cluster_secret.h"
#include "net/transport/declaration_use.h"

namespace paxosstore::net {

class NodeTls;

// The identity that a shard announces in the handshake of every connection to another node.
struct Identity {
  uint64_t cluster = 0;
  NodeId self;
  ShardId shard;
  Incarnation incarnation;
  // A random number, chosen at start-up, that distinguishes this process from others with the same
  // node id.
  uint64_t process = 0;
  uint32_t reads_upto = kOldestPeerDataFormat;
  Place place = {};
  ClusterSecret secret = {};
  // Whether to accept nodes of the cluster that this node does not know yet (TcpNetwork::SetPeers).
  bool members_change = false;
  // Tracks the random id that the shard got when its cluster was created, and must outlive all
  // connections. If null, this node announces no such id, like an older version.
  Bootstrap* bootstrap = nullptr;
  // If not null, this is announced in hellos and updated by Meet. It must outlive all connections.
  DeclarationUse* declarations = nullptr;
  // The node's certificates, which must outlive all connections; null if it uses no TLS with peers.
  NodeTls* tls = nullptr;

  Hello ToHello() const { return ToRefusal({}); }
  Hello ToChallenge(System& system) const;
  Hello ToProof(Role mine, const Greetings& greetings) const;
  Hello ToRefusal(std::string why) const;
  // Checks the bootstrap id in the hello of an authenticated node, which shows whether the node
  // belongs to another cluster of the same name (Bootstrap::Meet). Returns the reason to refuse the
  // node, or an empty string.
  std::string Meet(const Hello& hello) const;
};

// Returns a hash that is equal on two nodes if and only if their configurations name the same
// cluster, members and shards. In a cluster with zones, `nodes` is grouped by zone (all zones have
// the same size). Only the ids of the members count, because different nodes may reach a node at
// different addresses.
uint64_t ClusterHash(std::string_view name, const std::vector<NodeId>& nodes, uint32_t shards);

// Checks that the handshake message `hello` comes from one of the `expected` nodes, in the same
// cluster and shard as `me`. Returns an empty string if so, and otherwise the reason. A refusal by
// the other side gives "refused this node: ...".
std::string HelloFault(const Hello& hello, const Identity& me, const std::vector<NodeId>& expected);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_HANDSHAKE_H_
