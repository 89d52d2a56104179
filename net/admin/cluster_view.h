// The members of a running cluster, as its nodes report them (CLUSTER MEMBERS).
#ifndef PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_
#define PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "net/admin/node_info.h"
#include "net/node/config.h"

namespace paxosstore::admin {

struct ShardView {
  Configuration configuration;  // its members have only their ids set
  std::vector<NodeId> keepers;
  // The state transfer progress of the reporting node.
  bool taken_over = false;
  uint64_t objects_taken = 0, objects = 0;
  std::optional<std::vector<SlotGroup>> voters;  // Membership::voters; older versions omit it

  bool Has(NodeId node) const { return configuration.Find(node) != nullptr; }
  std::vector<SlotGroup> Groups() const { return configuration.AllGroups(); }
};

// The cluster as one node reports it.
struct ClusterView {
  // Queries the node at `address`, its "host:port" for clients. InvalidArgument if the address is
  // malformed; Unavailable if there is no answer.
  static absl::StatusOr<ClusterView> At(const std::string& address);
  // Queries `node`. Unavailable if a node other than `node.id` answers, unless that id is 0.
  static absl::StatusOr<ClusterView> At(const NodeConfig::Node& node);

  NodeId self() const { return NodeId(static_cast<uint32_t>(info.Number("node_id"))); }
  std::string cluster() const { return info.Text("cluster_name"); }
  // Returns the address and zone of `node`. The host is empty if the reporting node does not know
  // it.
  NodeConfig::Node Where(NodeId node) const;
  // Returns all nodes whose address the reporting node knows, including those that hold no data.
  std::set<NodeId> Known() const;

  NodeInfo info;
  std::vector<ShardView> shards;
};

// The views of all members of a cluster.
class Survey {
 public:
  struct Asked {
    NodeConfig::Node node;
    absl::StatusOr<ClusterView> view;
  };

  // Queries the node at `address`, the members that it knows, and the members that those know. The
  // errors are those of ClusterView::At.
  static absl::StatusOr<Survey> From(const std::string& address);
  explicit Survey(ClusterView first);
  // Queries the node that reported `view`, now and in every later AskAgain.
  void Include(const ClusterView& view);
  void AskAgain();

  const ClusterView& first() const { return first_; }
  // Returns the newest known configuration of each shard.
  const std::vector<ShardView>& shards() const { return shards_; }
  // These return the current and the former members of any shard.
  std::set<NodeId> Members() const;
  std::set<NodeId> Former() const;
  // Queries the non-members that members know, and returns those that answer.
  std::map<NodeId, NodeConfig::Node> AskIdle() const;
  // Returns the result of querying `node`.
  // REQUIRES: `node` is or was a member, or was passed to Include.
  const Asked& operator[](NodeId node) const { return asked_.at(node); }

 private:
  void Ask(NodeConfig::Node node);

  ClusterView first_;
  std::vector<ShardView> shards_;
  std::map<NodeId, Asked> asked_;
};

// The shards that one node should hold.
struct Holdings {
  uint64_t due = 0;
  // The number of `due` shards for which the node has answered but does not know that it is a
  // member.
  uint64_t unknown = 0;
  size_t replicas = SIZE_MAX;  // the size of the node's smallest group
};

// Like LoadConfig, but if any node answers, replaces the nodes with the current members at their
// current addresses. In that case `holdings` gets the Holdings of each member, and `told` the
// survey.
absl::StatusOr<NodeConfig> LoadCurrentConfig(const std::string& file,
                                             std::map<NodeId, Holdings>* holdings = nullptr,
                                             std::optional<Survey>* told = nullptr);

// Returns the node's address for clients, such as "10.0.0.1:7001".
std::string AddressOf(const NodeConfig::Node& node);
// Returns the ids separated by commas: "1,2,3".
template <typename Nodes>
std::string ListOf(const Nodes& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_
