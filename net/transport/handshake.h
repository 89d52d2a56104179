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
#include "net/transport/cluster_secret.h"
#include "net/transport/founding.h"

namespace paxosstore::net {

// What a shard says about itself on every connection.
struct Identity {
  uint64_t cluster = 0;
  NodeId self;
  ShardId shard;
  Incarnation incarnation;
  uint64_t process = 0;  // drawn at random at the start
  uint32_t reads_upto = kUnannouncedDataFormat;
  Place place = {};
  ClusterSecret secret = {};
  // Nodes of the cluster may connect of which this one has not heard (TcpNetwork::SetPeers).
  bool members_change = false;
  Founding* founding = nullptr;  // outlives all connections; null: as an older program

  Hello ToHello() const { return ToRefusal({}); }
  Hello ToChallenge() const;
  Hello ToProof(Role mine, const Greetings& greetings) const;
  Hello ToRefusal(std::string why) const;
  // For a hello of a node that has proved itself: why it has to be refused, if so.
  std::string Meet(const Hello& hello) const;
};

// Equal on two nodes if and only if their configurations name the same cluster, members and shards.
// In a cluster with zones the nodes of each zone come together (they are equally many).
// Only the ids of the members count, because a node may have different addresses for different
// nodes.
uint64_t ClusterHash(std::string_view name, const std::vector<NodeId>& nodes, uint32_t shards);

// The reason why `hello` is not what `me` expects from one of the `expected` nodes; empty if it is.
// A refusal by the other side is a fault too: "refused this node: ...".
std::string HelloFault(const Hello& hello, const Identity& me, const std::vector<NodeId>& expected);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_HANDSHAKE_H_
