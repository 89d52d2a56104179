#include <vector>

#include "core/paxos/group.h"
#include "core/paxoslog/configuration.h"
#include "sim/faults/planner.h"

namespace paxosstore::sim {
namespace {

// Mostly single groups move, and so often come back. The operator drops what is not possible.
void PlanMoves(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.member_changes, frame, random, at, spell);) {
    const NodeId node(static_cast<uint32_t>(1 + random.Below(frame.nodes)));
    const uint64_t choice = random.Below(10);
    if (choice < 2) {
      plan.push_back({.at = spell.begin,
                      .kind = choice == 0 ? FaultKind::kAddMember : FaultKind::kRemoveMember,
                      .node = node});
      continue;
    }
    const auto group = static_cast<int64_t>(random.Below(frame.groups));
    plan.push_back(
        {.at = spell.begin, .kind = FaultKind::kMoveSlots, .node = node, .amount = group});
  }
}

}  // namespace

// A random walk between three and five members, until no node is left to be added.
void PlanMemberChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan) {
  if (frame.groups > 0) return PlanMoves(spec, frame, random, plan);
  std::vector<NodeId> members;
  NodeId next(1);
  for (; next.value() <= frame.founders; next = next.Next()) members.push_back(next);
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.member_changes, frame, random, at, spell);) {
    const bool may_add = members.size() < kReplicasMax && next.value() <= frame.nodes;
    const bool may_remove = members.size() > kMembersMin;
    if (may_add && (!may_remove || random.Below(2) == 0)) {
      plan.push_back({.at = spell.begin, .kind = FaultKind::kAddMember, .node = next});
      members.push_back(next);
      next = next.Next();
    } else if (may_remove) {
      const NodeId node = members[random.Below(members.size())];
      plan.push_back({.at = spell.begin, .kind = FaultKind::kRemoveMember, .node = node});
      std::erase(members, node);
    }
  }
}

}  // namespace paxosstore::sim
