// The members of a running cluster, as its nodes report them (CLUSTER MEMBERS).
#ifndef PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_
#define PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "net/admin/node_info.h"
#include "net/node/config.h"

namespace paxosstore::admin {

// The membership of one shard, as one node reports it.
struct ShardView {
  // The shard's members and their slots. Only the ids of the members are set, not their addresses.
  Configuration configuration;
  // The members that vote on changes of the shard's configuration.
  std::vector<NodeId> keepers;
  // Whether the reporting node has finished its state transfer, in which it reads all objects that
  // the last membership change affects.
  bool taken_over = false;
  // The number of objects that the reporting node's state transfer has covered so far, and the
  // number of objects that the node holds.
  uint64_t objects_taken = 0, objects = 0;
  // For each slot group that the reporting node holds, the replicas that are connected and able to
  // vote. Nullopt if the node did not report them, as older versions do not.
  std::optional<std::vector<SlotGroup>> voters;

  bool Has(NodeId node) const { return configuration.Find(node) != nullptr; }
  std::vector<SlotGroup> Groups() const { return configuration.AllGroups(); }
};

// The cluster as one node reports it.
struct ClusterView {
  // Asks the node whose client port is at `address` ("host:port") for its view of the cluster.
  // Returns InvalidArgument if the address is malformed, and Unavailable if there is no answer.
  static absl::StatusOr<ClusterView> At(System& system, const std::string& address);
  // Asks `node` for its view of the cluster. Returns Unavailable if there is no answer, or if
  // `node.id` is not 0 and a different node answers.
  static absl::StatusOr<ClusterView> At(System& system, const NodeConfig::Node& node);
  // Interprets a reply to CLUSTER MEMBERS. Returns Unavailable if it names no shards.
  static absl::StatusOr<ClusterView> Of(NodeInfo info);

  NodeId self() const { return NodeId(static_cast<uint32_t>(info.Number("node_id"))); }
  std::string cluster() const { return info.Text("cluster_name"); }
  // Returns the address and zone of `node`. The host is empty if the reporting node does not know
  // the address.
  NodeConfig::Node Where(NodeId node) const;
  // Returns all nodes whose address the reporting node knows, including those that hold no data.
  std::set<NodeId> Known() const;

  NodeInfo info;
  std::vector<ShardView> shards;
};

// Asks every member of a cluster for its view of the membership, and keeps the answers.
class Survey {
 public:
  struct Asked {
    NodeConfig::Node node;
    absl::StatusOr<ClusterView> view;
  };

  // Queries the node at `address`, the members that it knows, and the members that those know. The
  // errors are those of ClusterView::At. `system` must outlive the survey.
  static absl::StatusOr<Survey> From(System& system, const std::string& address);
  // If `ask` is set, the survey calls it instead of connecting to the client port of a member.
  using AskFn = std::function<absl::StatusOr<ClusterView>(NodeId)>;
  Survey(System& system, ClusterView first, AskFn ask = nullptr);
  // Adds the node that reported `view` to the survey: queries it now and in every later AskAgain.
  void Include(const ClusterView& view);
  // Repeats the queries of all nodes, and also queries any newly discovered members.
  void AskAgain();

  System& system() const { return *system_; }
  const ClusterView& first() const { return first_; }
  // Returns the newest known configuration of each shard.
  const std::vector<ShardView>& shards() const { return shards_; }
  // Returns the nodes that are members of at least one shard.
  std::set<NodeId> Members() const;
  // Returns the nodes that some shard lists as former members.
  std::set<NodeId> Former() const;
  // Queries the nodes that are known to a member but belong to no shard, and returns those that
  // answer.
  std::map<NodeId, NodeConfig::Node> AskIdle() const;
  // Returns the result of querying `node`.
  // REQUIRES: `node` is or was a member, or was passed to Include.
  const Asked& operator[](NodeId node) const { return asked_.at(node); }

 private:
  void Ask(NodeConfig::Node node);
  void AskNewMembers();

  System* system_;
  AskFn ask_;
  ClusterView first_;
  std::vector<ShardView> shards_;
  std::map<NodeId, Asked> asked_;
};

// Returns `config` with its node list replaced by the cluster's current members and addresses, and
// stores their answers in `told`. If no listed node answers, returns `config` unchanged.
NodeConfig WithCurrentMembers(System& system, NodeConfig config,
                              std::optional<Survey>* told = nullptr);

// Returns the node's address for clients, such as "10.0.0.1:7001" or "[::1]:7001".
std::string AddressOf(const NodeConfig::Node& node);
// Returns a node without an id that has the client address `address`, or InvalidArgument.
absl::StatusOr<NodeConfig::Node> ParseAddress(const std::string& address);
// Returns the ids separated by commas: "1,2,3".
template <typename Nodes>
std::string ListOf(const Nodes& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_CLUSTER_VIEW_H_
