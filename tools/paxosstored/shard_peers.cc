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
    const bool guest = !placement.Holds(node.id, shard);
    if (node.id == config.self || (guest && !placement.Holds(config.self, shard))) continue;
    const auto port = static_cast<uint16_t>(node.peer_port + shard.value());
    peers.push_back({node.id, node.host, port, guest});
  }
  const uint64_t cluster =
      net::ClusterHash(config.cluster, config.NodeIdsByZone(), placement.shards());
  const NodeConfig::Node& self = config.Self();
  network->Start({cluster,
                  config.self,
                  shard,
                  incarnation,
                  process,
                  config.reads_upto,
                  {self.host, self.peer_port + shard.value(), self.resp_port},
                  config.secret},
                 peers);
}

}  // namespace paxosstore
