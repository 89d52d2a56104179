#include "net/admin/cluster_health.h"

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/cluster/member_change.h"
#include "core/cluster/members_object.h"
#include "net/admin/cluster_view.h"

namespace paxosstore::admin {
namespace {

// Determines which groups of slots are available, from their members' reports of which replicas
// vote.
struct GroupHealth {
  struct Votes {
    size_t counted, replicas;
  };
  // The number of slots that are unavailable for lack of a quorum, keyed by the nodes that hold
  // those slots.
  std::map<std::vector<NodeId>, uint32_t> unserved;
  // The nodes that see fewer voting replicas than some slot group has. The value gives both numbers
  // for one such group.
  std::map<NodeId, Votes> incomplete;
};

struct ObjectVoters {
  SlotGroup group;
  // The replicas of `group` that some node reports as connected and able to vote.
  std::vector<NodeId> nodes;
};

using SlotBits = std::bitset<kSlots>;

void Mark(Slots slots, SlotBits& bits) {
  for (uint32_t slot = slots.first; slot <= slots.last; ++slot) bits.set(slot);
}

// A node is judged by the configuration that it uses for quorums, which may not be the newest one.
void RecordVoters(NodeId node, const ShardView& own, SlotBits& served, GroupHealth& health) {
  const std::vector<SlotGroup> groups = own.configuration.AllGroups();
  for (const SlotGroup& voters : *own.voters) {
    const SlotGroup* const group = FindGroup(groups, voters.slots.first);
    if (group == nullptr) continue;
    if (IsQuorum(voters.nodes, *group)) Mark(voters.slots, served);
    if (voters.nodes.size() < group->nodes.size())
      health.incomplete[node] = {voters.nodes.size(), group->nodes.size()};
  }
}

// Determines from the survey which slots lack a quorum and which nodes miss a voting replica.
// `reach_all` lists the nodes that report a quorum for all slots; it is the fallback for nodes that
// do not report their voting replicas, such as older versions.
GroupHealth JudgeGroups(const Survey& survey, const std::set<NodeId>& reach_all) {
  GroupHealth health;
  for (size_t shard = 0; shard < survey.shards().size(); ++shard) {
    const std::vector<SlotGroup> groups = survey.shards()[shard].Groups();
    SlotBits served;
    for (const NodeId node : survey.shards()[shard].configuration.Nodes()) {
      const absl::StatusOr<ClusterView>& view = survey[node].view;
      if (view.ok() && view->shards[shard].voters.has_value()) {
        RecordVoters(node, view->shards[shard], served, health);
        continue;
      }
      for (const SlotGroup& group : groups) {
        if (group.Has(node) && reach_all.contains(node)) Mark(group.slots, served);
      }
    }
    for (const SlotGroup& group : groups) {
      for (uint32_t slot = group.slots.first; slot <= group.slots.last; ++slot) {
        const bool is_of_shard = slot % survey.shards().size() == shard;
        if (is_of_shard && !served[slot]) ++health.unserved[group.nodes];
      }
    }
  }
  return health;
}

// Returns the voters in the group of `object`, or nullopt if no node has reported them.
std::optional<ObjectVoters> VotersOn(std::string_view object, const Survey& survey) {
  // The objects that record the members are not placed by their slot.
  if (object.starts_with(kMembersObjectPrefix)) return std::nullopt;
  const uint32_t slot = SlotOfObject(object);
  const size_t shard = slot % survey.shards().size();
  const std::vector<SlotGroup> groups = survey.shards()[shard].Groups();
  const SlotGroup* const group = FindGroup(groups, slot);
  if (group == nullptr) return std::nullopt;
  std::set<NodeId> voting;
  for (const NodeId node : group->nodes) {
    const absl::StatusOr<ClusterView>& view = survey[node].view;
    if (!view.ok() || !view->shards[shard].voters.has_value()) continue;
    if (const SlotGroup* const seen = FindGroup(*view->shards[shard].voters, slot))
      voting.insert(seen->nodes.begin(), seen->nodes.end());
  }
  if (voting.empty()) return std::nullopt;
  return ObjectVoters{*group, {voting.begin(), voting.end()}};
}

// Summarizes the shards of which one node is a member.
struct Holdings {
  // The number of shards whose newest configuration lists the node as a member.
  uint64_t due = 0;
  // The number of shards that list the node as a member although the node's own answer does not.
  uint64_t unknown = 0;
  // The number of replicas in the smallest slot group that the node belongs to.
  size_t replicas = SIZE_MAX;
};

Holdings HoldingsOf(NodeId node, const Survey& survey) {
  Holdings its;
  for (size_t i = 0; i < survey.shards().size(); ++i) {
    if (!survey.shards()[i].Has(node)) continue;
    ++its.due;
    for (const SlotGroup& group : survey.shards()[i].Groups()) {
      if (group.Has(node)) its.replicas = std::min(its.replicas, group.nodes.size());
    }
    if (survey[node].view.ok() && !survey[node].view->shards[i].Has(node)) ++its.unknown;
  }
  return its;
}

uint64_t NewestFormatInUse(const std::vector<NodeHealth>& nodes) {
  uint64_t format = 0;
  for (const NodeHealth& node : nodes) {
    if (node.info.ok()) format = std::max(format, node.info->Number("data_format"));
  }
  return format;
}

// Returns why the node is not healthy, or an empty string if it is.
std::string Trouble(const std::string& cluster_name, const NodeHealth& node,
                    const Holdings& holdings, uint64_t format_in_use) {
  if (absl::IsUnauthenticated(node.info.status()) || absl::IsUnimplemented(node.info.status()))
    return "not asked: " + std::string(node.info.status().message());
  if (!node.info.ok()) return "down: " + std::string(node.info.status().message());
  const std::string cluster = node.info->Text("cluster_name");
  if (cluster != cluster_name) return "belongs to another cluster: '" + cluster + "'";
  if (node.info->Number("node_id") != node.id)
    return "down: node " + node.info->Text("node_id") + " answers at its address";
  // An old binary starts on an empty data directory even if it cannot read the format in use. The
  // other nodes send it nothing that it cannot read.
  if (node.info->Number("newest_data_format") < format_in_use)
    return "its version does not read data format " + std::to_string(format_in_use) +
           ": upgrade it";
  // A node with an empty disk reports nothing missing until it learns which shards it should hold.
  // It may have started after the survey, so its INFO is checked too. Older binaries do not report
  // shards_held.
  const bool tells = !node.info->Text("shards_held").empty();
  if (holdings.unknown > 0 || (tells && node.info->Number("shards_held") < holdings.due))
    return "has not received its slot assignment yet";
  if (const uint64_t diverged = node.info->Number("objects_diverged"); diverged > 0)
    return std::to_string(diverged) +
           " objects have diverged from another node: its log names them";
  const std::string awaited = node.info->Text("awaited_nodes");
  if (!awaited.empty()) return "cannot vote until it has heard from node " + awaited;
  if (node.info->Number("quorum_reachable") == 0)
    return "cannot reach a quorum for some or all slots";
  if (node.info->Number("disk_full") > 0) return "its disk is full: it accepts no more data";
  if (node.info->Number("shards_stalled") > 0)
    return "its disk is too slow: its votes are late or missing";
  if (node.ToRestore() > 0) return std::to_string(node.ToRestore()) + " objects to restore";
  if (node.info->Number("shards_incomplete") + node.info->Number("shards_restoring") > 0)
    return "is checking for missing objects";
  return {};
}

// Reports each node id that two processes claim. Returns true if there is one.
bool ReportDuplicates(const std::vector<NodeHealth>& nodes,
                      const std::vector<NodeInfo>& non_members, std::string& findings) {
  std::set<std::string> duplicates;
  const auto collect = [&](const NodeInfo& info) {
    const std::string text = info.Text("duplicate_nodes");
    for (const absl::string_view one : absl::StrSplit(text, ',', absl::SkipEmpty()))
      duplicates.emplace(one);
  };
  for (const NodeHealth& node : nodes) {
    if (node.info.ok()) collect(*node.info);
  }
  std::ranges::for_each(non_members, collect);
  for (const std::string& duplicate : duplicates) {
    absl::StrAppendFormat(
        &findings, "Two processes claim to be node %s. Stop the one that was replaced.\n",
        absl::StrReplaceAll(duplicate, {{"=", ", with the peer addresses "}, {"/", " and "}}));
  }
  return !duplicates.empty();
}

// Returns whether every node can count on the votes of all replicas. Reports the nodes that cannot.
bool AllReachEachOther(const std::vector<NodeHealth>& nodes,
                       const std::map<NodeId, Holdings>& holdings, const GroupHealth& groups,
                       std::string& findings) {
  bool all = true;
  for (const NodeHealth& node : nodes) {
    const Holdings& its = holdings.at(NodeId(node.id));
    const auto told = groups.incomplete.find(NodeId(node.id));
    const GroupHealth::Votes votes =
        told != groups.incomplete.end()
            ? told->second
            : GroupHealth::Votes{node.info->Number("voters"), its.replicas};
    if (its.due == 0 || votes.counted >= votes.replicas) continue;
    absl::StrAppendFormat(
        &findings,
        "Node %u can count on only %u of %u votes. Its log names the nodes that it cannot reach.\n",
        node.id, votes.counted, votes.replicas);
    all = false;
  }
  return all;
}

// Returns whether all groups are served. Reports the unserved groups and their numbers of slots.
bool AllGroupsServe(const GroupHealth& groups, std::string& findings) {
  uint32_t unserved = 0;
  for (const auto& [nodes, slots] : groups.unserved) {
    absl::StrAppendFormat(&findings, "Too few of the nodes %s can vote: %u slots are not served.\n",
                          ListOf(nodes), slots);
    unserved += slots;
  }
  if (unserved > 0)
    absl::StrAppendFormat(&findings, "The cluster does not serve %u of %u slots.\n", unserved,
                          kSlots);
  DECISION_IF(unserved > 0, kWholeNode, "counts {} slots as not served", unserved);
  return MUTATE(kHealthJudgesNodes, unserved == 0, unserved < kSlots);
}

// Returns, for each object that the INFO field `field` names, the nodes that name it.
std::map<std::string, std::set<NodeId>> ObjectsNamedIn(const std::string& field,
                                                       const std::vector<NodeHealth>& nodes) {
  std::map<std::string, std::set<NodeId>> objects;
  for (const NodeHealth& node : nodes) {
    const std::string text = node.info.ok() ? node.info->Text(field) : "";
    for (const absl::string_view escaped : absl::StrSplit(text, ' ', absl::SkipEmpty())) {
      if (std::string name; absl::CUnescape(escaped, &name)) objects[name].emplace(node.id);
    }
  }
  return objects;
}

// Returns whether all objects that the nodes name as incomplete are served. Reports the others.
bool AllObjectsServe(const std::vector<NodeHealth>& nodes, const Survey& survey,
                     std::string& findings) {
  bool all = true;
  const auto check = [&](const char* field, const char* lack, auto suffice) {
    for (const auto& [object, without] : ObjectsNamedIn(field, nodes)) {
      std::optional<ObjectVoters> voters = VotersOn(object, survey);
      if (!voters.has_value()) continue;
      for (const NodeId node : without) std::erase(voters->nodes, node);
      if (suffice(*voters)) continue;
      absl::StrAppendFormat(&findings, "The object '%s' is not served: %s (missing at node %s).\n",
                            absl::CHexEscape(object), lack, ListOf(without));
      all = false;
    }
  };
  check("recovering", "too few reachable replicas remember their votes",
        [](const ObjectVoters& left) { return IsQuorum(left.nodes, left.group); });
  check("lacking_elements", "no reachable replica has all its elements",
        [](const ObjectVoters& left) { return !left.nodes.empty(); });
  if (!all) findings += "Other objects that are to be restored may not be served either.\n";
  return all;
}

}  // namespace

ClusterHealth JudgeCluster(const std::string& cluster_name, std::vector<NodeHealth> nodes,
                           const std::optional<Survey>& survey,
                           const std::vector<NodeInfo>& non_members) {
  const uint64_t format_in_use = NewestFormatInUse(nodes);
  std::map<NodeId, Holdings> holdings;
  std::set<NodeId> reach_all;
  size_t answering = 0, whole = 0;
  for (NodeHealth& node : nodes) {
    const NodeId id(node.id);
    holdings[id] = survey.has_value() ? HoldingsOf(id, *survey) : Holdings();
    node.trouble = Trouble(cluster_name, node, holdings[id], format_in_use);
    DECISION(kWholeNode, "judges node {}: {}", id, node.trouble.empty() ? "healthy" : node.trouble);
    if (node.trouble.empty()) ++whole;
    if (!node.info.ok()) continue;
    ++answering;
    const bool is_it =
        node.info->Text("cluster_name") == cluster_name && node.info->Number("node_id") == node.id;
    if (is_it && node.info->Number("quorum_reachable") > 0) reach_all.insert(id);
  }
  std::string findings;
  const auto does_not_serve = [&](const char* why = "") {
    return ClusterHealth{ClusterHealth::kDoesNotServe, std::move(nodes), findings + why};
  };
  if (answering == 0)
    return does_not_serve("No node could be asked, so the state of the cluster is unknown.\n");
  const bool has_duplicates =
      !PLANTED_BUG(kHealthOmitsTwin) && ReportDuplicates(nodes, non_members, findings);
  if (!survey.has_value() && reach_all.empty())
    return does_not_serve("The cluster does not serve: no node reaches a quorum for all slots.\n");
  const GroupHealth groups = survey.has_value() ? JudgeGroups(*survey, reach_all) : GroupHealth();
  if (!AllGroupsServe(groups, findings)) return does_not_serve();
  if (survey.has_value() && !AllObjectsServe(nodes, *survey, findings)) return does_not_serve();
  bool may_lose_one = !has_duplicates && whole == nodes.size() &&
                      AllReachEachOther(nodes, holdings, groups, findings);
  if (PLANTED_BUG(kHealthContentWithMajority)) may_lose_one = 2 * whole > nodes.size();
  if (PLANTED_BUG(kHealthIgnoresRecovery)) may_lose_one = answering == nodes.size();
  DECISION(kWholeNode, "says that {} node may be stopped: {} of {} are healthy (duplicate ids: {})",
           may_lose_one ? "one" : "no", whole, nodes.size(), has_duplicates);
  return {may_lose_one ? ClusterHealth::kMayStopOne : ClusterHealth::kServes, std::move(nodes),
          std::move(findings)};
}

}  // namespace paxosstore::admin
