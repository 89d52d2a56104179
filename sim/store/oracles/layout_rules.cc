#include "sim/store/oracles/layout_rules.h"

#include <algorithm>
#include <cstdint>

namespace paxosstore::sim {
namespace {

std::map<NodeId, uint32_t> CountSlotsByNode(const LayoutRules::Groups& groups) {
  std::map<NodeId, uint32_t> held;
  for (const SlotGroup& group : groups) {
    for (const NodeId node : group.nodes) held[node] += group.slots.size();
  }
  return held;
}

}  // namespace

void LayoutRules::CheckLegal(ShardId shard, const Configuration& now) {
  judge_->tally(kLayoutRulesName).Judged();
  if (!now.changed()) return;
  std::set<NodeId>& removed = removed_[shard];
  removed.insert(now.former.begin(), now.former.end());
  for (const SlotGroup& group : now.AllGroups()) {
    if (group.nodes.size() < 3 || group.nodes.size() > 5)
      judge_->Fail(kLayoutRulesName, "a group does not have three to five nodes: " + ToString(now));
    if (std::ranges::any_of(group.nodes, [&](NodeId node) { return removed.contains(node); }))
      judge_->Fail(kLayoutRulesName, "a removed node holds slots: " + ToString(now));
  }
}

void LayoutRules::CheckZones(const Configuration& now) {
  judge_->tally(kLayoutRulesName).Judged();
  if (!now.changed()) return;
  for (const SlotGroup& group : now.AllGroups()) {
    std::set<std::string> zones;
    for (const NodeId node : group.nodes) zones.insert(zones_.at(node));
    if (zones.size() < 3)
      judge_->Fail(kLayoutRulesName, "a group lies in fewer than three zones: " + ToString(now));
  }
}

void LayoutRules::CheckJointQuorums(const Configuration& now) {
  judge_->tally(kLayoutRulesName).Judged();
  for (const SlotGroup& group : now.AllGroups()) {
    if (group.nodes.size() != 4) continue;
    std::vector<NodeId> sharing;
    for (const NodeId node : group.nodes) {
      const auto in_its_zone = [&](NodeId other) { return zones_.at(other) == zones_.at(node); };
      if (std::ranges::count_if(group.nodes, in_its_zone) > 1) sharing.push_back(node);
    }
    if (sharing.size() == 2 && group.handover != sharing)
      judge_->Fail(kLayoutRulesName,
                   "a group has no quorum without one of its zones: " + ToString(now));
  }
}

std::set<std::string> LayoutRules::RegionsOf(const SlotGroup& group) const {
  std::set<std::string> regions;
  for (const NodeId node : group.nodes) {
    const std::string& zone = zones_.at(node);
    const size_t slash = zone.rfind('/');
    regions.insert(slash == std::string::npos ? "" : zone.substr(0, slash));
  }
  return regions;
}

void LayoutRules::CheckRegionsKept(const Groups& before, const Groups& after) {
  judge_->tally(kLayoutRulesName).Judged();
  for (const SlotGroup& was : before) {
    for (const SlotGroup& is : after) {
      const uint32_t slot = std::max(was.slots.first, is.slots.first);
      if (slot > std::min(was.slots.last, is.slots.last)) continue;
      if (std::ranges::includes(RegionsOf(was), RegionsOf(is))) continue;
      judge_->Fail(kLayoutRulesName, "slot " + std::to_string(slot) +
                                         " has reached another region, although nobody moved it");
    }
  }
}

void LayoutRules::CheckEven(const Groups& groups) {
  judge_->tally(kLayoutRulesName).Judged();
  const std::map<NodeId, uint32_t> held = CountSlotsByNode(groups);
  for (const auto& [node, many] : held) {
    for (const auto& [other, few] : held) {
      // The planner stops balancing when two nodes differ by a twentieth, or by a few of the
      // smallest slot ranges that it moves.
      if (zones_.at(node) != zones_.at(other) || many <= few + std::max(many / 20, 16u)) continue;
      judge_->Fail(kLayoutRulesName, "node " + ToString(node) + " holds " + std::to_string(many) +
                                         " slots, and node " + ToString(other) +
                                         " of its zone only " + std::to_string(few));
    }
  }
}

void LayoutRules::CheckPartners(const Groups& groups) {
  judge_->tally(kLayoutRulesName).Judged();
  const std::map<NodeId, uint32_t> held = CountSlotsByNode(groups);
  for (const auto& one : held) {
    for (const auto& other : held) {
      const auto has_both = [&](const SlotGroup& group) {
        return group.Has(one.first) && group.Has(other.first);
      };
      if (zones_.at(one.first) == zones_.at(other.first) || std::ranges::any_of(groups, has_both))
        continue;
      judge_->Fail(kLayoutRulesName, "nodes " + ToString(one.first) + " and " +
                                         ToString(other.first) +
                                         " lie in different zones, but share no slot");
    }
  }
}

}  // namespace paxosstore::sim
