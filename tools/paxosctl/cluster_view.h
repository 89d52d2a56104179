// The members of a running cluster, as its nodes tell them (CLUSTER MEMBERS).
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "tools/paxosctl/node_info.h"
#include "tools/paxosstored/config.h"

namespace paxosstore::paxosctl {

// What one node tells.
struct ClusterView {
  // `address`: "host:port" for clients. InvalidArgument if it is none, Unavailable without an
  // answer.
  static absl::StatusOr<ClusterView> At(const std::string& address);
  // An answer of another node than `node.id` is none, unless that is 0.
  static absl::StatusOr<ClusterView> At(const NodeConfig::Node& node);

  NodeId self() const { return NodeId(static_cast<uint32_t>(info.Number("node_id"))); }
  uint64_t configuration() const { return info.Number("configuration"); }
  bool IsMember(NodeId node) const;
  bool WasRemoved(NodeId node) const;
  // The host is empty if the node does not know it.
  NodeConfig::Node Where(NodeId node) const;
  std::vector<NodeConfig::Node> Members() const;

  NodeInfo info;
};

// What all members tell.
struct Survey {
  // Asks the members of `first`, and those of any newer configuration that they know.
  static Survey From(const ClusterView& first);

  ClusterView newest;
  struct Asked {
    NodeConfig::Node node;
    absl::StatusOr<ClusterView> view;
  };
  std::vector<Asked> members;  // of `newest`
};

// LoadConfig, with the nodes that are members now, and where they are now, if any node tells.
absl::StatusOr<NodeConfig> LoadCurrentConfig(const std::string& file);

// "10.0.0.1:7001"
std::string AddressOf(const NodeConfig::Node& node);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_
