// Changes of members and moves of slots. The operator drops the orders that are not possible.
#include <algorithm>
#include <vector>

#include "core/cluster/placement.h"
#include "core/paxos/group.h"
#include "core/paxoslog/configuration.h"
#include "sim/faults/planner.h"
#include "sim/store/world/world_options.h"

namespace paxosstore::sim {
namespace {

// These limits keep a run below the 255 configurations that the oracles can distinguish.
constexpr size_t kMovesMax = 32, kCompetingMax = 8, kArbitraryMax = 24;

NodeId DrawInZone(uint32_t zone, const PlanFrame& frame, RandomStream& random) {
  constexpr uint32_t kZones = Placement::kZones;
  const uint32_t count = (frame.nodes - zone + kZones - 1) / kZones;
  return NodeId(1 + zone + kZones * static_cast<uint32_t>(random.Below(count)));
}

// With zones, most orders move one group of slots to one node, so a group often returns to an
// earlier node.
Fault DrawOrder(Instant at, const PlanFrame& frame, RandomStream& random) {
  Fault order{.at = at, .kind = FaultKind::kMoveSlots, .node = DrawNode({}, frame, random)};
  const uint64_t choice = random.Below(10);
  if (frame.groups == 0 || choice < 2) {
    order.kind = choice % 2 == 0 ? FaultKind::kAddMember : FaultKind::kRemoveMember;
    return order;
  }
  order.amount =
      random.Below(3) == 0 ? kAllSlots : static_cast<int64_t>(random.Below(frame.groups));
  for (uint32_t zone = 0; choice < 4 && zone < Placement::kZones; ++zone) {
    if (zone != (order.node.value() - 1) % Placement::kZones)
      order.nodes |= 1u << (DrawInZone(zone, frame, random).value() - 1);
  }
  return order;
}

void PlanMoves(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan) {
  // Some clusters first grow by their spare nodes, one after the other.
  NodeId spare(random.Below(4) == 0 ? frame.initial_members + 1 : frame.nodes + 1);
  Instant at = frame.begin;
  size_t orders = 0;
  for (Spell spell; orders < kMovesMax && NextSpell(spec.member_changes, frame, random, at, spell);
       ++orders) {
    if (spare.value() <= frame.nodes) {
      plan.push_back({.at = spell.begin, .kind = FaultKind::kAddMember, .node = spare});
      spare = spare.Next();
      continue;
    }
    Fault order = DrawOrder(spell.begin, frame, random);
    plan.push_back(order);
    // A node that has just given slots away gets them back, while it may still be deleting them.
    if (order.kind != FaultKind::kMoveSlots || order.nodes != 0) continue;
    if (random.Below(order.amount == kAllSlots ? 2 : 3) != 0) continue;
    order.node = NodeId(1 + (order.node.value() - 1) % Placement::kZones);
    plan.push_back(order);
    ++orders;
  }
}

}  // namespace

// A random walk between three and five members, until no node is left to be added.
void PlanMemberChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan) {
  if (frame.groups > 0) return PlanMoves(spec, frame, random, plan);
  std::vector<NodeId> members;
  NodeId next(1);
  for (; next.value() <= frame.initial_members; next = next.Next()) members.push_back(next);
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

void PlanCompetingChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                          FaultPlan& plan) {
  Instant at = frame.begin;
  size_t orders = 0;
  for (Spell spell;
       orders < kCompetingMax && NextSpell(spec.competing_changes, frame, random, at, spell);) {
    for (int rival = 0; rival < 2; ++rival, ++orders) {
      Fault order = DrawOrder(spell.begin, frame, random);
      // Few other orders are possible before a spare node has been added.
      if (order.kind != FaultKind::kMoveSlots && frame.initial_members < frame.nodes &&
          orders < 2) {
        order.kind = FaultKind::kAddMember;
        order.node = DrawNode({.every = {}, .nodes = ~0u << frame.initial_members}, frame, random);
      }
      order.lasts = std::max(spell.end - spell.begin, Microseconds(1));
      plan.push_back(order);
    }
  }
}

// All steps of a run concern the same slots, so that they interfere with the handovers that earlier
// steps began.
void PlanArbitraryChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                          FaultPlan& plan) {
  using Kind = MemberChange::Kind;
  constexpr Kind kSteps[] = {Kind::kAdd,     Kind::kAdd,     Kind::kAdd,
                             Kind::kRelease, Kind::kRelease, Kind::kRemove};
  const int64_t slots = frame.groups == 0 || random.Below(3) == 0
                            ? kAllSlots
                            : static_cast<int64_t>(random.Below(frame.groups));
  Instant at = frame.begin;
  size_t orders = 0;
  for (Spell spell;
       orders < kArbitraryMax && NextSpell(spec.arbitrary_changes, frame, random, at, spell);
       ++orders) {
    plan.push_back({.at = spell.begin,
                    .kind = FaultKind::kAskChange,
                    .node = DrawNode(spec.arbitrary_changes, frame, random),
                    .amount = slots,
                    .change = kSteps[random.Below(std::size(kSteps))],
                    .lasts = spell.end - spell.begin});
  }
}

}  // namespace paxosstore::sim
