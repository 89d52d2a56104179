#include "core/replica/membership/layout.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/planted_bug.h"
#include "core/paxos/group.h"

namespace paxosstore {
namespace {

using Nodes = std::set<NodeId>;

std::string_view RegionOf(std::string_view zone) { return zone.substr(0, zone.rfind('/') + 1); }

absl::Status Refuse(NodeId node, const std::string& why) {
  return absl::FailedPreconditionError("node " + ToString(node) + " " + why);
}

// Deals out groups to the nodes of one zone.
class Dealer {
 public:
  // `groups`: all that are to have a replica at one of `nodes`.
  Dealer(Nodes nodes, std::vector<Nodes*> groups)
      : nodes_(std::move(nodes)), groups_(std::move(groups)) {
    for (const Nodes* group : groups_) Count(*group, 1);
  }

  void Deal() {
    for (Nodes* group : groups_) {
      // A move was broken off.
      while (Holders(*group).size() > 1) Exchange(*group, Fullest(Holders(*group)), NodeId());
    }
    for (Nodes* group : groups_) {
      if (!Holders(*group).empty()) continue;
      const auto cost = [&](NodeId node) { return std::pair(held_[node], Shared(node, *group)); };
      Exchange(*group, NodeId(), std::ranges::min(nodes_, {}, cost));
    }
    for (;;) {
      const NodeId from = Fullest(nodes_);
      const NodeId to = std::ranges::min(nodes_, {}, [this](NodeId node) { return held_[node]; });
      if (held_[from] <= held_[to] + 1) return;
      const auto cost = [&](const Nodes* group) {
        return group->contains(from) ? Shared(to, *group) - Shared(from, *group) : INT64_MAX;
      };
      Exchange(*std::ranges::min(groups_, {}, cost), from, to);
    }
  }

 private:
  Nodes Holders(Nodes group) const {
    std::erase_if(group, [this](NodeId node) { return !nodes_.contains(node); });
    return group;
  }
  NodeId Fullest(const Nodes& nodes) {
    return std::ranges::max(nodes, {}, [this](NodeId node) { return held_[node]; });
  }
  int64_t Shared(NodeId node, const Nodes& with) {
    int64_t groups = 0;
    for (const NodeId other : with) groups += nodes_.contains(other) ? 0 : shared_[{node, other}];
    return MUTATE(kSamePartnersAlways, groups, 0);
  }
  void Count(const Nodes& group, int64_t sign) {
    for (const NodeId node : Holders(group)) {
      held_[node] += sign;
      for (const NodeId other : group) shared_[{node, other}] += sign;
    }
  }
  // Either node may be none.
  void Exchange(Nodes& group, NodeId out, NodeId in) {
    Count(group, -1);
    group.erase(out);
    if (in != NodeId()) group.insert(in);
    Count(group, 1);
  }

  const Nodes nodes_;
  const std::vector<Nodes*> groups_;
  std::map<NodeId, int64_t> held_;
  std::map<std::pair<NodeId, NodeId>, int64_t> shared_;
};

void BalanceZone(Layout& layout, const std::string& zone, Nodes nodes, const Nodes& joining) {
  const bool is_new = std::ranges::includes(joining, nodes);
  const auto in_zone = [&](NodeId node) { return layout.zones.at(node) == zone; };
  const auto in_region = [&](NodeId node) {
    return RegionOf(layout.zones.at(node)) == RegionOf(zone) || PLANTED_BUG(kRegionsIgnored);
  };
  const auto goes = [&](NodeId node) { return in_zone(node) && layout.leaving.contains(node); };
  const bool others_have_five = std::ranges::any_of(layout.groups, [&](const Nodes& group) {
    return group.size() == kReplicasMax && std::ranges::any_of(group, in_zone);
  });
  std::vector<Nodes*> groups;
  for (Nodes& group : layout.groups) {
    // Of five members one goes first. That move may have been broken off.
    const bool needs_one = is_new || (others_have_five && group.size() == kReplicasMax - 1);
    if (std::ranges::any_of(group, in_zone) || (needs_one && std::ranges::all_of(group, in_region)))
      groups.push_back(&group);
    std::erase_if(group, goes);
  }
  std::erase_if(nodes, goes);
  if (!nodes.empty()) Dealer(std::move(nodes), std::move(groups)).Deal();
}

absl::Status CheckSize(const Nodes& group) {
  if (group.size() >= kMembersMin && group.size() <= kReplicasMax) return absl::OkStatus();
  return absl::FailedPreconditionError(
      group.size() < kMembersMin
          ? "keys would have fewer than three replicas; add another node first"
          : "keys would have more than five replicas; remove a node first, or share a zone");
}

}  // namespace

absl::Status Layout::Balance(const Nodes& joining) {
  std::map<std::string, Nodes> by_zone;
  for (const auto& [node, zone] : zones) by_zone[zone].insert(node);
  for (const auto& [zone, nodes] : by_zone) BalanceZone(*this, zone, nodes, joining);
  Nodes idle = joining;
  for (const Nodes& group : groups) {
    if (absl::Status size = CheckSize(group); !size.ok()) return size;
    for (const NodeId node : group) idle.erase(node);
  }
  if (idle.empty()) return absl::OkStatus();
  const NodeId node = *idle.begin();
  if (leaving.contains(node)) return Refuse(node, "was removed, and an id is never used again");
  return Refuse(node, "would hold nothing: zone '" + zones.at(node) +
                          "' has fewer groups of slots than nodes (the cluster has " +
                          std::to_string(groups.size()) +
                          ", see the setting `groups`). move-slots gives it those of another node");
}

absl::Status Layout::MoveGroups(const std::set<uint32_t>& moved, const Nodes& to) {
  std::set<std::string> taken;
  for (const NodeId node : to) {
    if (leaving.contains(node)) return Refuse(node, "was removed, and an id is never used again");
    if (!taken.insert(zones.at(node)).second)
      return Refuse(node, "is the second one in zone '" + zones.at(node) + "'");
  }
  for (const uint32_t number : moved) {
    Nodes& group = groups.at(number);
    if (to.size() >= kMembersMin) group = to;
    for (const NodeId node : to) {
      const auto in_its_zone = [&](NodeId other) { return zones.at(other) == zones.at(node); };
      if (std::erase_if(group, in_its_zone) == 0 && group.size() != kReplicasMax - 1) {
        return Refuse(node, "has nobody to replace in zone '" + zones.at(node) +
                                "': name all nodes that are to hold the slots");
      }
      group.insert(node);
    }
    if (absl::Status size = CheckSize(group); !size.ok()) return size;
  }
  return absl::OkStatus();
}

std::optional<MemberChange> Layout::NextChange(uint32_t group,
                                               const std::vector<NodeId>& members) const {
  const Nodes& wanted = groups.at(group);
  Nodes come = wanted, go;
  for (const NodeId node : members) {
    if (come.erase(node) == 0) go.insert(node);
  }
  const auto in_its_zone = [&](NodeId node) {
    if (PLANTED_BUG(kMoveEmptiesAZone)) return ptrdiff_t{0};
    return std::ranges::count_if(members,
                                 [&](NodeId other) { return zones.at(other) == zones.at(node); });
  };
  if (!come.empty() && members.size() <= wanted.size() && members.size() < kReplicasMax) {
    const NodeId node = std::ranges::min(come, {}, in_its_zone);
    return MemberChange{MemberChange::Kind::kAdd, {.id = node, .zone = zones.at(node)}};
  }
  if (go.empty()) return std::nullopt;
  const NodeId node = std::ranges::max(go, {}, in_its_zone);
  return MemberChange{
      leaving.contains(node) ? MemberChange::Kind::kRemove : MemberChange::Kind::kRelease, {node}};
}

}  // namespace paxosstore
