#include "sim/store/nodes/operator/slot_holders.h"

#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

std::set<NodeId> ParseNodeList(const std::string& list) {
  std::set<NodeId> nodes;
  for (const absl::string_view word : absl::StrSplit(list, ',')) {
    if (uint32_t id = 0; absl::SimpleAtoi(word, &id)) nodes.emplace(id);
  }
  return nodes;
}

// Adds what `node` says about shard `number`. The field "shard_N" has the number of the
// configuration, the members, whether the state transfer is finished, two counts of objects, and
// the removed nodes. The field "slots_N" is like "0-99:1,2,3 100-16383:2,3,4", and is missing if
// all members hold all slots.
void AddShardReport(NodeId node, size_t number, std::map<std::string, std::string>& fields,
                    SlotHolders* holders) {
  std::vector<std::string> words = absl::StrSplit(fields["shard_" + std::to_string(number)], ' ');
  words.resize(6);
  SlotHolders::Shard shard;
  if (!absl::SimpleAtoi(words[0], &shard.configuration)) return;
  std::string groups = fields["slots_" + std::to_string(number)];
  if (groups.empty()) groups = "0-16383:" + words[1];
  for (const absl::string_view group : absl::StrSplit(groups, ' ', absl::SkipEmpty())) {
    const std::pair<std::string, std::string> parts = absl::StrSplit(group, ':');
    for (const NodeId holder : ParseNodeList(parts.second))
      shard.slots[holder] = shard.slots[holder] | SlotSet::Parse(parts.first).value_or(SlotSet());
  }
  if (shard.configuration > 0 && shard.slots.contains(node) && words[2] == "0")
    holders->transferring.insert(node);
  holders->removed.merge(ParseNodeList(words[5]));
  SlotHolders::Shard& newest = holders->shards[number];
  if (newest.slots.empty() || shard.configuration > newest.configuration) newest = std::move(shard);
}

}  // namespace

SlotSet SlotHolders::Of(NodeId node) const {
  SlotSet slots;
  for (const Shard& shard : shards) {
    if (shard.slots.contains(node)) slots = slots | shard.slots.at(node);
  }
  return slots;
}

std::vector<NodeId> SlotHolders::HoldersOf(uint32_t slot) const {
  const SlotSet one = *SlotSet::Parse(std::to_string(slot));
  std::vector<NodeId> nodes;
  for (const auto& [node, slots] : shards[slot % shards.size()].slots) {
    if (!(slots & one).empty()) nodes.push_back(node);
  }
  return nodes;
}

bool SlotHolders::changed() const {
  return std::ranges::any_of(shards, [](const Shard& shard) { return shard.configuration > 0; });
}

SlotHolders::Groups SlotHolders::GroupsOfFirstShard() const {
  Groups groups;
  groups[{}] = SlotSet::All();
  for (const auto& [node, held] : shards[0].slots) {
    for (const auto& [nodes, slots] : std::exchange(groups, {})) {
      std::set<NodeId> more = nodes;
      more.insert(node);
      if (!(slots & held).empty()) groups[more] = slots & held;
      if (!(slots - held).empty()) groups[nodes] = slots - held;
    }
  }
  return groups;
}

std::optional<SlotHolders> AskSlotHolders(OperatorDesk& desk, std::set<NodeId> also) {
  NodeCluster& cluster = desk.cluster();
  also.insert(cluster.status().settled_members().begin(), cluster.status().settled_members().end());
  SlotHolders holders;
  holders.shards.resize(cluster.world().shards);
  // Configurations only grow newer, so the replies of different rounds can be combined.
  const bool is_complete = Insist(desk, "ask all members for their slots", [&] {
    for (const NodeId node : AnsweringNodes(cluster)) {
      if (!also.contains(node)) continue;
      std::map<std::string, std::string> fields = AskFields(desk, node, {"CLUSTER", "MEMBERS"});
      if (fields["node_id"] != ToString(node)) continue;
      for (size_t i = 0; i < holders.shards.size(); ++i) AddShardReport(node, i, fields, &holders);
      also.erase(node);
    }
    return also.empty() ? absl::OkStatus()
                        : absl::UnavailableError("node " + ToString(*also.begin()) + " is silent");
  });
  if (!is_complete) return std::nullopt;
  return holders;
}

std::optional<SlotHolders> AskSettledSlotHolders(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const std::optional<SlotHolders> holders = AskSlotHolders(desk);
  if (!holders.has_value() || !holders->transferring.empty()) return std::nullopt;
  for (const SlotHolders::Shard& shard : holders->shards) {
    if (shard.slots != holders->shards[0].slots) return std::nullopt;
  }
  std::set<NodeId> members;
  std::set<size_t> sizes;
  for (const auto& [nodes, slots] : holders->GroupsOfFirstShard()) {
    if (CountZones(cluster, nodes) < nodes.size()) return std::nullopt;
    members.insert(nodes.begin(), nodes.end());
    sizes.insert(nodes.size());
  }
  // A move in a group of five begins with a removal.
  const bool lacks_fifth = sizes.contains(4) && sizes.contains(5);
  return lacks_fifth || members != cluster.status().settled_members() ? std::nullopt : holders;
}

size_t CountZones(const NodeCluster& cluster, const std::set<NodeId>& nodes) {
  std::set<std::string> zones;
  for (const NodeId node : nodes) zones.insert(cluster.ZoneOf(node));
  return HasZones(cluster.world()) ? zones.size() : nodes.size();
}

size_t CountAmong(const std::set<NodeId>& group, const std::set<NodeId>& nodes) {
  return static_cast<size_t>(
      std::ranges::count_if(group, [&](NodeId node) { return nodes.contains(node); }));
}

}  // namespace paxosstore::sim
