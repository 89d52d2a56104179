#include "net/admin/cluster_health.h"

#include <gmock/gmock.h>

#include "net/system/real_system.h"

namespace paxosstore::admin {
namespace {

// Judges three members. Those in `fields` are up, and add the given lines to their INFO.
ClusterHealth JudgeThree(const std::map<NodeId, std::string>& fields) {
  std::vector<NodeId> up;
  for (const auto& [node, lines] : fields) up.push_back(node);
  const auto info_of = [&](NodeId node) -> absl::StatusOr<NodeInfo> {
    if (!fields.contains(node)) return absl::UnavailableError("no answer");
    return NodeInfo::Parse(
        "cluster_name:c\nshards:1\nshard_0:0 1,2,3\nnode_1:a\nnode_2:b\nnode_3:c\n"
        "quorum_reachable:1\nnode_id:" +
        ToString(node) + "\nvoters_0:0-16383:" + ListOf(up) + "\n" + fields.at(node));
  };
  const auto view_of = [&](NodeId node) -> absl::StatusOr<ClusterView> {
    return fields.contains(node) ? ClusterView::Of(*info_of(node)) : info_of(node).status();
  };
  std::vector<NodeHealth> nodes;
  for (const uint32_t id : {1, 2, 3}) nodes.push_back({id, info_of(NodeId(id))});
  return JudgeCluster("c", nodes, Survey(net::RealSystem(), *view_of(up.front()), view_of));
}

TEST(ClusterHealthTest, AnObjectNeedsTheVotesOfAQuorumAndTheElementsOfOneReplica) {
  const NodeId n1(1), n2(2), n3(3);
  const std::string votes = "recovering:a\\040b", elements = "lacking_elements:a\\040b";
  const std::pair<std::map<NodeId, std::string>, bool> cases[] = {
      {{{n1, votes}, {n2, "recovering:other"}, {n3, ""}}, true},
      {{{n1, votes}, {n2, votes}, {n3, ""}}, false},
      {{{n1, votes}, {n2, ""}}, false},
      {{{n1, elements}, {n2, elements}, {n3, ""}}, true},
      {{{n1, elements}, {n2, elements}, {n3, elements}}, false},
      {{{n1, elements}, {n2, elements}}, false}};
  for (const auto& [fields, is_served] : cases) {
    const ClusterHealth health = JudgeThree(fields);
    EXPECT_EQ(health.verdict != ClusterHealth::kDoesNotServe, is_served) << health.findings;
    EXPECT_NE(health.findings.starts_with("The object 'a b' is not served"), is_served);
  }
}

}  // namespace
}  // namespace paxosstore::admin
