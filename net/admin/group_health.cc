#include "net/admin/group_health.h"

#include <bitset>

#include "core/cluster/member_change.h"
#include "core/cluster/members_object.h"

namespace paxosstore::admin {
namespace {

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

}  // namespace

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

}  // namespace paxosstore::admin
