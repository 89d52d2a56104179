// The members of a running cluster, as its nodes tell them (CLUSTER MEMBERS).
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "tools/paxosctl/node_info.h"
#include "tools/paxosstored/config.h"

namespace paxosstore::paxosctl {

struct ShardView {
  Configuration configuration;  // of its members, only the ids
  SlotSet slots;                // Placement::SlotsOf
  std::vector<NodeId> keepers;
  // Of the node that tells.
  bool taken_over = false;
  uint64_t objects_taken = 0, objects = 0;
  std::optional<std::vector<SlotGroup>> voters;  // Membership::voters; older programs do not tell

  bool Has(NodeId node) const { return configuration.Find(node) != nullptr; }
  std::vector<SlotGroup> Groups() const { return configuration.GroupsIn(slots); }
};

// What one node tells.
struct ClusterView {
  // `address`: "host:port" for clients. InvalidArgument if it is none, Unavailable without an
  // answer.
  static absl::StatusOr<ClusterView> At(const std::string& address);
  // An answer of another node than `node.id` is none, unless that is 0.
  static absl::StatusOr<ClusterView> At(const NodeConfig::Node& node);

  NodeId self() const { return NodeId(static_cast<uint32_t>(info.Number("node_id"))); }
  std::string cluster() const { return info.Text("cluster_name"); }
  uint32_t sets() const { return static_cast<uint32_t>(info.Number("groups")); }  // of shards
  // With its zone. The host is empty if the node does not know it.
  NodeConfig::Node Where(NodeId node) const;
  // All whose address it knows, also those that hold nothing.
  std::set<NodeId> Known() const;

  NodeInfo info;
  std::vector<ShardView> shards;
};

// What all members tell.
class Survey {
 public:
  struct Asked {
    NodeConfig::Node node;
    absl::StatusOr<ClusterView> view;
  };

  // Asks the members that `first` knows, and those that these know. Errors as ClusterView::At.
  static absl::StatusOr<Survey> From(const std::string& address);
  explicit Survey(ClusterView first);
  // From now on this node is asked too.
  void Include(const ClusterView& view);
  void AskAgain();

  const ClusterView& first() const { return first_; }
  // The newest configuration of each.
  const std::vector<ShardView>& shards() const { return shards_; }
  size_t Slices() const { return shards_.size() / first_.sets(); }
  // Of any shard.
  std::set<NodeId> Members() const;
  std::set<NodeId> Former() const;
  // Asks the nodes that members know and that hold nothing; returns those that answer.
  std::map<NodeId, NodeConfig::Node> AskIdle() const;
  // REQUIRES: it is or was a member, or was included.
  const Asked& operator[](NodeId node) const { return asked_.at(node); }

 private:
  void Ask(NodeConfig::Node node);

  ClusterView first_;
  std::vector<ShardView> shards_;
  std::map<NodeId, Asked> asked_;
};

// Numbers of shards of one node.
struct Holdings {
  uint64_t due = 0;
  uint64_t unknown = 0;  // of those: the node has answered, and does not know that it is a member
  size_t replicas = SIZE_MAX;  // of its smallest group
};

// LoadConfig, with the nodes that are members now, and where they are now, if any node tells.
// `holdings` then gets those of each of them, and `told` all that they have told.
absl::StatusOr<NodeConfig> LoadCurrentConfig(const std::string& file,
                                             std::map<NodeId, Holdings>* holdings = nullptr,
                                             std::optional<Survey>* told = nullptr);

// "10.0.0.1:7001"
std::string AddressOf(const NodeConfig::Node& node);
// "1,2,3"
template <typename Nodes>
std::string ListOf(const Nodes& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_CLUSTER_VIEW_H_
