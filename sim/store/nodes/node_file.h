// The configuration file of a node in a scenario, whether the node is simulated or real.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_FILE_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_FILE_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/nodes/node_options.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

// The paths and ports of a node, which are the same on every machine.
inline constexpr char kConfigDirectory[] = "/etc/paxosstore";
inline constexpr char kConfigFile[] = "node.textproto", kSecretFile[] = "cluster.secret";
inline constexpr char kConfigPath[] = "/etc/paxosstore/node.textproto";
inline constexpr char kDataDirectory[] = "/var/lib/paxosstore";
inline constexpr uint16_t kClientPort = 7001, kPeerPort = 8001, kMetricsPort = 9001;

// The contents of a node's configuration file, apart from the settings that all nodes share.
struct NodeFile {
  struct Entry {
    NodeId id;
    std::string host;
    std::string zone;  // empty if the cluster has no zones
  };
  std::string cluster;
  NodeId self;
  std::vector<Entry> nodes;
  // If this is empty, all `nodes` are initial members.
  std::vector<NodeId> initial_members = {};
  std::string data_dir = kDataDirectory;
};

// Returns the hash of `password` for the configuration file of `node`.
std::string PasswordHash(const std::string& password, NodeId node);

// Returns the text of a configuration file: `file`, followed by the settings of the scenario.
std::string ConfigText(const NodeFile& file, WorldOptions world, const NodeOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_FILE_H_
