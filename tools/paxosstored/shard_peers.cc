#include "tools/paxosstored/shard_peers.h"

#include <vector>

#include "net/transport/handshake.h"

namespace paxosstore {

absl::Status ListenForPeers(const NodeConfig& config, ShardId shard, net::TcpNetwork* network) {
  return network->Listen(config.peer_listen,
                         static_cast<uint16_t>(config.Self().peer_port + shard.value()));
}

void StartWithPeers(const NodeConfig& config, const Placement& placement, ShardId shard,
                    Incarnation incarnation, uint64_t process, net::TcpNetwork* network) {
  std::vector<net::PeerAddress> peers;
  for (const NodeConfig::Node& node : config.nodes) {
    const bool guest = placement.HasZones() && !placement.Holds(node.id, shard);
    if (node.id == config.self || (guest && !placement.Holds(config.self, shard))) continue;
    const auto port = static_cast<uint16_t>(node.peer_port + shard.value());
    peers.push_back({node.id, node.host, port, guest});
  }
  const uint64_t cluster =
      net::ClusterHash(config.cluster, config.FoundersByZone(), placement.shards());
  const NodeConfig::Node& self = config.Self();
  network->Start({cluster,
                  config.self,
                  shard,
                  incarnation,
                  process,
                  config.reads_upto,
                  {self.host, self.peer_port + shard.value(), self.resp_port},
                  config.secret,
                  /*members_change=*/!placement.HasZones() && placement.nodes().size() > 1},
                 peers);
}

void FollowMembers(const NodeConfig& config, const Configuration& members, ShardId shard,
                   net::TcpNetwork* network) {
  std::vector<net::PeerAddress> peers;
  for (const Member& member : members.members) {
    if (member.id == config.self) continue;
    const NodeConfig::Node* named = config.Find(member.id);
    const uint16_t first = named != nullptr ? named->peer_port : member.peer_port;
    peers.push_back({member.id, named != nullptr ? named->host : member.host,
                     static_cast<uint16_t>(first == 0 ? 0 : first + shard.value())});
  }
  network->SetMembers(peers);
}

}  // namespace paxosstore
