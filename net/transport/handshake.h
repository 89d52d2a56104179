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

namespace paxosstore::net {

// What a shard says about itself on every connection.
struct Identity {
  uint64_t cluster = 0;
  NodeId self;
  ShardId shard;
  Incarnation incarnation;
  uint64_t process = 0;  // chosen at random when the process starts
  uint32_t reads_upto = kOldestPeerDataFormat;
  Place place = {};
  ClusterSecret secret = {};
  // Whether to accept nodes of the cluster that this node does not know yet (TcpNetwork::SetPeers).
  bool members_change = false;
  // Must outlive all connections. If null, this node announces no id, like an older version.
  Bootstrap* bootstrap = nullptr;

  Hello ToHello() const { return ToRefusal({}); }
  Hello ToChallenge() const;
  Hello ToProof(Role mine, const Greetings& greetings) const;
  Hello ToRefusal(std::string why) const;
  // Passes the hello of an authenticated node to Bootstrap::Meet. Returns the reason to refuse the
  // node, or an empty string.
  std::string Meet(const Hello& hello) const;
};

// Returns a hash that is equal on two nodes if and only if their configurations name the same
// cluster, members and shards. In a cluster with zones, `nodes` is grouped by zone (all zones have
// the same size). Only the ids of the members count, because different nodes may reach a node at
// different addresses.
uint64_t ClusterHash(std::string_view name, const std::vector<NodeId>& nodes, uint32_t shards);

// Returns the reason why `hello` is not what `me` expects from one of the `expected` nodes, or an
// empty string. A refusal by the other side is a fault too: "refused this node: ...".
std::string HelloFault(const Hello& hello, const Identity& me, const std::vector<NodeId>& expected);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_HANDSHAKE_H_
