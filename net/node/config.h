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
#include "core/cluster/declared_objects.h"
#include "core/cluster/placement.h"
#include "core/replica/context/boxed_options.h"
#include "core/runtime/system.h"
#include "net/server/options.h"
#include "net/tls/tls_settings.h"
#include "net/transport/tcp_network.h"
#include "storage/engines/engine_options.h"
#include "storage/log/file_format.h"
#include "storage/options.h"

namespace paxosstore {

class ShardTap;

struct NodeConfig {
  struct Node {
    NodeId id;
    std::string host;
    uint16_t peer_port = 0;
    uint16_t resp_port = 0;
    std::string zone = {};
    // The port for Prometheus metrics, or 0 if the node serves none.
    uint16_t metrics_port = 0;
  };

  // The version of the program, which the node logs and reports in INFO.
  std::string version;
  std::string file;
  std::string cluster;
  NodeId self;
  std::string data_dir;
  // The nodes that the configuration file lists, in ascending order of id.
  std::vector<Node> nodes;
  // The nodes with which the cluster was created, grouped by zone. If this is empty, all `nodes`
  // are initial members.
  std::vector<NodeId> initial_members;
  // If true, this node only joins an existing cluster and never bootstraps a new one.
  bool joins = false;
  uint32_t shards = 1;
  // The number of event loop threads. A node uses at most one for each shard.
  uint32_t threads = 1;
  std::string resp_listen;
  std::string peer_listen;
  // The path of the file with the cluster's secret. If it is empty, cluster.secret beside the
  // configuration file is used.
  std::string secret_file;
  // The keys with which nodes authenticate each other. LoadSecret reads them from a separate file.
  net::ClusterSecret secret;
  // The files and modes of TLS. NodeTls::Load makes `server.tls` from them.
  net::TlsSettings tls;
  std::string log_level = "info";
  // The declarations in the file. Those of the cluster may differ (declaration_agreement.h).
  DeclaredObjects single_objects;
  net::ServerOptions server;
  net::TcpNetworkOptions network;
  BoxedShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines;
  // The newest data format that this node reads. Tests raise it to imitate a later version.
  uint32_t reads_upto = storage::kDataFormat;
  // The observer of the shards of a simulated node. It is null in production.
  ShardTap* tap = nullptr;

  const Node& Self() const;
  // Resolves a path in the configuration: a relative one starts at the directory of `file`.
  std::string Resolve(const std::string& path) const;
  // Returns the configuration file's entry for the node `id`, or null if there is none.
  const Node* Find(NodeId id) const;
  std::vector<NodeId> NodeIds() const;
  // Returns whether the cluster was created with 6, 9, 12 ... nodes spread over three zones, as
  // opposed to at most five nodes.
  bool BootstrappedInZones() const { return CountInitialMembers() > 5; }
  uint32_t CountInitialMembers() const {
    return static_cast<uint32_t>(initial_members.empty() ? nodes.size() : initial_members.size());
  }
  // Returns the initial members grouped by zone; 3 or 5 members are simply in ascending order. The
  // zone that has the smallest node id comes first, whatever the names of the zones are.
  std::vector<NodeId> InitialMembersByZone() const;
  Placement MakePlacement() const;
  // Returns the number of initial members in each zone.
  uint32_t NodesOfZone() const { return CountInitialMembers() / Placement::kZones; }
};

// Reads and checks a configuration file. Returns InvalidArgument with one line for each error, or
// NotFound if the file cannot be read. `self` overrides the node id in the file. `any_size` relaxes
// the limits on sizes and durations to those of a simulated node.
absl::StatusOr<NodeConfig> LoadConfig(System& system, const std::string& file,
                                      std::optional<uint32_t> self, bool any_size = false);
// Like LoadConfig, but parses `text`. Errors use `file` as its name.
absl::StatusOr<NodeConfig> ParseConfig(System& system, const std::string& text,
                                       const std::string& file, std::optional<uint32_t> self,
                                       bool any_size = false);

// Returns all settings that have a default, with their defaults on this machine, in the syntax of
// the file.
std::string DefaultSettings(System& system);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_CONFIG_H_
