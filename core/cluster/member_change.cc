#include "core/cluster/member_change.h"

#include <algorithm>
#include <string>
#include <utility>

#include "absl/functional/function_ref.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/paxos/group.h"

namespace paxosstore {
namespace {

using Kind = MemberChange::Kind;

// Returns the reason why the change is not allowed for this group, or null if it is allowed.
const char* WhyNot(const MemberChange& change, const SlotGroup& group) {
  const size_t size = group.nodes.size();
  if (change.kind != Kind::kAdd) {
    return size > kMembersMin
               ? nullptr
               : "cannot be removed: fewer than three members would be left; add another one first";
  }
  if (size < kMembersMin) return "cannot join a single-node cluster";
  return size < kReplicasMax ? nullptr : "cannot join: there are five members; remove one first";
}

// Returns whether the group's handover has to end before `change` is applied. The two nodes that
// stay during a handover form a quorum. That quorum overlaps with every majority of the same four
// nodes, or of three nodes that include both, but not of five nodes or of any other three.
bool NeedsPlainMajorityFirst(const MemberChange& change, const SlotGroup& group) {
  return change.Alters(group) && !group.handover.empty() &&
         std::ranges::count(group.handover, change.member.id) == 0 &&
         !PLANTED_BUG(kJointQuorumLeftAtOnce);
}

std::vector<NodeId> HandoverAfter(const MemberChange& change, const SlotGroup& group) {
  if (change.kind != Kind::kAdd || group.nodes.size() != kMembersMin) return {};
  std::vector<NodeId> nodes = change.same_zone;
  std::erase_if(nodes, [&](NodeId node) { return !group.Has(node); });
  if (nodes.size() != 1 || PLANTED_BUG(kNoJointQuorum)) return {};
  return {std::min(nodes[0], change.member.id), std::max(nodes[0], change.member.id)};
}

void AddOrRemove(const MemberChange& change, ConfigurationId next, SlotGroup& group) {
  group.handover = HandoverAfter(change, group);
  const NodeId node = change.member.id;
  if (std::erase(group.nodes, node) == 0)
    group.nodes.insert(std::ranges::upper_bound(group.nodes, node), node);
  if (change.kind == Kind::kAdd || !PLANTED_BUG(kReleaseNeedsNoTakeover)) group.since = next;
  DECISION(kWholeNode,
           "plans slots {} on nodes {} in configuration {}, with handover {} and a state transfer "
           "since {}",
           SlotSet(group.slots), group.nodes, next, group.handover, group.since);
}

// Cuts the slots that the change concerns out of their groups, and calls `alter` for each range
// that was cut out.
std::vector<SlotGroup> Altered(const std::vector<SlotGroup>& before, const MemberChange& change,
                               absl::FunctionRef<void(SlotGroup&)> alter) {
  std::vector<SlotGroup> groups;
  for (const SlotGroup& group : before) {
    SlotSet altered;
    if (change.Alters(group))
      altered = change.slots.empty() ? group.slots : change.slots & group.slots;
    const SlotSet rest = group.slots - altered;
    for (const Slots& slots : rest.ranges()) groups.emplace_back(group).slots = slots;
    for (const Slots& slots : altered.ranges()) {
      groups.emplace_back(group).slots = slots;
      alter(groups.back());
    }
  }
  std::ranges::sort(groups, {}, [](const SlotGroup& group) { return group.slots.first; });
  return groups;
}

// Merges adjacent groups with the same nodes. A group that has just changed is not merged with an
// unchanged one, because only the objects of the changed group need a state transfer.
void JoinEqualGroups(Configuration& next) {
  std::vector<SlotGroup> joined;
  for (const SlotGroup& group : next.groups) {
    SlotGroup* const last = joined.empty() ? nullptr : &joined.back();
    if (last == nullptr || last->nodes != group.nodes || last->handover != group.handover ||
        last->slots.last + 1 != group.slots.first ||
        (last->since == next.id) != (group.since == next.id)) {
      joined.push_back(group);
    } else {
      last->slots.last = group.slots.last;
      last->since = std::max(last->since, group.since);
    }
  }
  const auto has_all = [&next](const SlotGroup& group) { return group.nodes == next.Nodes(); };
  const auto hands_over = [](const SlotGroup& group) { return !group.handover.empty(); };
  if (std::ranges::any_of(joined, hands_over)) {
    next.data_format = std::max(next.data_format, kDataFormatOfHandovers);
  } else if (std::ranges::all_of(joined, has_all)) {
    joined.clear();
  }
  next.groups = std::move(joined);
  if (!next.groups.empty()) next.has_had_groups = true;
}

// Makes `next` a step that keeps all nodes and only ends the handovers that block the change.
// Returns false if there are no such handovers.
bool EndHandovers(const MemberChange& change, Configuration& next) {
  const auto is_in_the_way = [&](const SlotGroup& group) {
    return NeedsPlainMajorityFirst(change, group);
  };
  if (std::ranges::none_of(next.groups, is_in_the_way)) return false;
  next.groups = Altered(next.groups, change, [&](SlotGroup& group) {
    if (is_in_the_way(group)) group = {group.slots, group.nodes, next.id};
  });
  JoinEqualGroups(next);
  DECISION(kWholeNode, "plans to end the handovers first, with {}", next);
  return true;
}

}  // namespace

bool MemberChange::Alters(const SlotGroup& group) const {
  return group.Has(member.id) != (kind == Kind::kAdd) &&
         (slots.empty() || !(slots & group.slots).empty());
}

absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change) {
  const NodeId node = change.member.id;
  const auto refuse = [node](const std::string& why) {
    return absl::FailedPreconditionError("node " + ToString(node) + " " + why);
  };
  if (change.slots.empty() && !now.groups.empty())
    return refuse("cannot come or go as a whole: the slots lie on different nodes");
  const bool is_member = now.Find(node) != nullptr;
  if (change.kind == Kind::kAdd && now.WasRemoved(node))
    return refuse("was removed, and an id is never used again");
  if (change.kind == Kind::kRemove && !is_member && !now.WasRemoved(node))
    return refuse("is not a member");
  Configuration next = now;
  next.id = now.id.Next();
  next.groups = now.AllGroups();
  bool alters = false;
  for (SlotGroup& group : next.groups) {
    // An initial member that has lost a disk may lack elements, and nothing has checked that yet.
    // So all initial members complete a state transfer before any of them is removed.
    if (!now.changed()) group.since = next.id;
    if (!change.Alters(group)) continue;
    alters = true;
    if (const char* why = WhyNot(change, group)) return refuse(why);
  }
  if (!alters) return now;
  if (next.id > kLastConfiguration)
    return refuse("cannot be added or removed: the membership has changed too often");
  if (EndHandovers(change, next)) return next;
  if (now.changed() || change.kind == Kind::kAdd) {
    next.groups = Altered(next.groups, change,
                          [&](SlotGroup& group) { AddOrRemove(change, next.id, group); });
  }
  if (!is_member) {
    const auto added = next.members.insert(
        std::ranges::upper_bound(next.members, node, {}, &Member::id), change.member);
    added->generation = FirstGeneration(next.id);
  } else if (std::ranges::none_of(next.groups, [node](const auto& one) { return one.Has(node); })) {
    std::erase(next.members, *now.Find(node));
    if (change.kind == Kind::kRemove) next.former.push_back(node);
  }
  JoinEqualGroups(next);
  return next;
}

bool IsQuorum(const std::vector<NodeId>& nodes, const SlotGroup& group) {
  const Group replicas = group.Replicas();
  return replicas.IsQuorum(replicas.Where(
      [&](ReplicaIndex i) { return std::ranges::count(nodes, group.nodes[i]) > 0; }));
}

bool IsQuorum(const std::vector<NodeId>& nodes, const Configuration& configuration) {
  return std::ranges::all_of(configuration.AllGroups(),
                             [&](const SlotGroup& group) { return IsQuorum(nodes, group); });
}

}  // namespace paxosstore
