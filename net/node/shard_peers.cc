#include "net/node/shard_peers.h"

#include <map>
#include <string>

#include "net/transport/handshake.h"

namespace paxosstore {

net::Identity IdentityOf(const NodeConfig& config, ShardId shard, Incarnation incarnation,
                         uint64_t process) {
  // The suffix is part of the protocol: all versions have to compute the same hash.
  const std::string name = config.cluster + (config.BootstrappedInZones() ? "\n1" : "");
  const NodeConfig::Node& self = config.Self();
  return {net::ClusterHash(name, config.InitialMembersByZone(), config.shards),
          config.self,
          shard,
          incarnation,
          process,
          config.reads_upto,
          {self.host, self.peer_port + shard.value(), self.resp_port},
          config.secret,
          /*members_change=*/config.CountInitialMembers() > 1};
}

std::vector<net::PeerAddress> PeersOf(const Route& route,
                                      const std::vector<net::NodeFacts::Peer>& nodes,
                                      bool may_have_moved) {
  std::map<NodeId, net::PeerAddress> by_node;
  for (const Member& member : route.members.members)
    by_node[member.id] = {member.id, member.host, member.peer_port};
  for (const net::NodeFacts::Peer& node : nodes) {
    const bool guest = route.members.Find(node.id) == nullptr;
    if (!guest || may_have_moved || route.NamesSelf() || route.shard == ShardId(0))
      by_node[node.id] = {node.id, node.host, node.peer_port, guest};
  }
  std::vector<net::PeerAddress> peers;
  for (auto& [node, peer] : by_node) {
    if (peer.port != 0) peer.port += static_cast<uint16_t>(route.shard.value());
    if (node != route.self) peers.push_back(peer);
  }
  return peers;
}

}  // namespace paxosstore
