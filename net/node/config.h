// The configuration of a node: parses and checks the file, and turns it into the options of the
// node's components.
//
// Every error names its location: "node.textproto:12:3: consensus.resend_after: ...". All errors
// are reported, not only the first.
#ifndef PAXOSSTORE_NET_NODE_CONFIG_H_
#define PAXOSSTORE_NET_NODE_CONFIG_H_

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/cluster/placement.h"
#include "core/replica/shard.h"
#include "net/server/options.h"
#include "net/transport/tcp_network.h"
#include "storage/engines/engine_options.h"
#include "storage/log/file_format.h"
#include "storage/options.h"

namespace paxosstore {

struct NodeConfig {
  struct Node {
    NodeId id;
    std::string host;
    uint16_t peer_port = 0;
    uint16_t resp_port = 0;
    std::string zone = {};
    uint16_t metrics_port = 0;  // 0: none
  };

  std::string file;
  std::string cluster;
  NodeId self;
  std::string data_dir;
  std::vector<Node> nodes;  // ascending by id
  // The initial members, ordered as by InitialMembersByZone. If empty, all `nodes` are initial
  // members.
  std::vector<NodeId> initial_members;
  bool joins = false;
  uint32_t shards = 1;
  uint32_t threads = 0;  // 0: one per processor
  std::string resp_listen;
  std::string peer_listen;
  std::string secret_file;    // empty: cluster.secret beside the configuration
  net::ClusterSecret secret;  // loaded separately: see secret_file.h
  std::string log_level = "info";
  net::ServerOptions server;
  net::TcpNetworkOptions network;
  ShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines;
  uint32_t reads_upto = storage::kDataFormat;  // tests raise it to act as a later version

  const Node& Self() const;
  // Returns null if the configuration file does not list the node.
  const Node* Find(NodeId id) const;
  std::vector<NodeId> NodeIds() const;
  // Returns whether the cluster was bootstrapped as a mini-cluster of 6, 9, 12 ... nodes in zones.
  bool BootstrappedInZones() const { return CountInitialMembers() > 5; }
  uint32_t CountInitialMembers() const {
    return static_cast<uint32_t>(initial_members.empty() ? nodes.size() : initial_members.size());
  }
  // Returns the initial members grouped by zone; 3 or 5 members are simply in ascending order. The
  // zone that has the smallest node id comes first, whatever the names of the zones are.
  std::vector<NodeId> InitialMembersByZone() const;
  Placement MakePlacement() const;
  uint32_t NodesOfZone() const { return CountInitialMembers() / Placement::kZones; }
};

// Reads and checks a configuration file. Returns InvalidArgument with one line for each error, or
// NotFound if the file cannot be read. `self` overrides the value in the file. `any_size` allows
// the sizes and times of a simulated node.
absl::StatusOr<NodeConfig> LoadConfig(const std::string& file, std::optional<uint32_t> self,
                                      bool any_size = false);
// Like LoadConfig, but parses `text`. Errors use `file` as its name.
absl::StatusOr<NodeConfig> ParseConfig(const std::string& text, const std::string& file,
                                       std::optional<uint32_t> self, bool any_size = false);

// Returns all settings that have a default, with their defaults, in the syntax of the file.
std::string DefaultSettings();

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_CONFIG_H_
