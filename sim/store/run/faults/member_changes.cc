// Plans membership changes and moves of slots. The operator drops the requests that are not
// possible.
#include <algorithm>
#include <vector>

#include "core/cluster/placement.h"
#include "core/paxos/group.h"
#include "core/paxoslog/configuration.h"
#include "sim/store/run/faults/store_planner.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {
namespace {

// These limits keep a run below the 255 configurations that the oracles can distinguish.
constexpr size_t kMovesMax = 32, kCompetingMax = 8, kArbitraryMax = 24;

NodeId DrawInZone(uint32_t zone, const PlanFrame& frame, RandomStream& random) {
  constexpr uint32_t kZones = Placement::kZones;
  const uint32_t count = (frame.nodes - zone + kZones - 1) / kZones;
  return NodeId(1 + zone + kZones * static_cast<uint32_t>(random.Below(count)));
}

// Draws a request to the operator. With zones, most requests move one group of slots to one node,
// so a group often returns to an earlier node.
Fault DrawOrder(Instant at, const PlanFrame& frame, const ClusterTraits& cluster,
                RandomStream& random) {
  Fault order{.at = at, .kind = faults::kMoveSlots, .node = DrawNode({}, frame, random)};
  const uint64_t choice = random.Below(10);
  if (cluster.groups == 0 || choice < 2) {
    order.kind = choice % 2 == 0 ? faults::kAddMember : faults::kRemoveMember;
    return order;
  }
  order.amount =
      random.Below(3) == 0 ? kAllSlots : static_cast<int64_t>(random.Below(cluster.groups));
  for (uint32_t zone = 0; choice < 4 && zone < Placement::kZones; ++zone) {
    if (zone != (order.node.value() - 1) % Placement::kZones)
      order.nodes |= 1u << (DrawInZone(zone, frame, random).value() - 1);
  }
  return order;
}

void PlanMoves(StorePlanner& family) {
  const ClusterTraits& cluster = family.cluster;
  // Some clusters first grow by their spare nodes, one after the other.
  NodeId spare(family.random.Below(4) == 0 ? cluster.initial_members + 1 : family.frame.nodes + 1);
  size_t orders = 0;
  for (Spell spell; orders < kMovesMax && family.NextSpell(spell); ++orders) {
    if (spare.value() <= family.frame.nodes) {
      family.plan.push_back({.at = spell.begin, .kind = faults::kAddMember, .node = spare});
      spare = spare.Next();
      continue;
    }
    Fault order = DrawOrder(spell.begin, family.frame, cluster, family.random);
    family.plan.push_back(order);
    // A node that has just given slots away gets them back, while it may still be deleting them.
    if (order.kind != faults::kMoveSlots || order.nodes != 0) continue;
    if (family.random.Below(order.amount == kAllSlots ? 2 : 3) != 0) continue;
    order.node = NodeId(1 + (order.node.value() - 1) % Placement::kZones);
    family.plan.push_back(order);
    ++orders;
  }
}

}  // namespace

// Adds and removes members at random, keeping three to five, until no node is left to be added.
void PlanMemberChanges(StorePlanner& family) {
  const ClusterTraits& cluster = family.cluster;
  if (cluster.groups > 0) return PlanMoves(family);
  std::vector<NodeId> members;
  NodeId next(1);
  for (; next.value() <= cluster.initial_members; next = next.Next()) members.push_back(next);
  for (Spell spell; family.NextSpell(spell);) {
    const bool may_add = members.size() < kReplicasMax && next.value() <= family.frame.nodes;
    const bool may_remove = members.size() > kMembersMin;
    if (may_add && (!may_remove || family.random.Below(2) == 0)) {
      family.plan.push_back({.at = spell.begin, .kind = faults::kAddMember, .node = next});
      members.push_back(next);
      next = next.Next();
    } else if (may_remove) {
      const NodeId node = members[family.random.Below(members.size())];
      family.plan.push_back({.at = spell.begin, .kind = faults::kRemoveMember, .node = node});
      std::erase(members, node);
    }
  }
}

void PlanCompetingChanges(StorePlanner& family) {
  const ClusterTraits& cluster = family.cluster;
  size_t orders = 0;
  for (Spell spell; orders < kCompetingMax && family.NextSpell(spell);) {
    for (int rival = 0; rival < 2; ++rival, ++orders) {
      Fault order = DrawOrder(spell.begin, family.frame, cluster, family.random);
      // Few other orders are possible before a spare node has been added.
      if (order.kind != faults::kMoveSlots && cluster.initial_members < family.frame.nodes &&
          orders < 2) {
        order.kind = faults::kAddMember;
        order.node = DrawNode({.every = {}, .nodes = ~0u << cluster.initial_members}, family.frame,
                              family.random);
      }
      order.lasts = std::max(spell.end - spell.begin, Microseconds(1));
      family.plan.push_back(order);
    }
  }
}

// All steps of a run concern the same slots, so that they interfere with the handovers that earlier
// steps began.
void PlanArbitraryChanges(StorePlanner& family) {
  const ClusterTraits& cluster = family.cluster;
  using Kind = MemberChange::Kind;
  constexpr Kind kSteps[] = {Kind::kAdd,     Kind::kAdd,     Kind::kAdd,
                             Kind::kRelease, Kind::kRelease, Kind::kRemove};
  const int64_t slots = cluster.groups == 0 || family.random.Below(3) == 0
                            ? kAllSlots
                            : static_cast<int64_t>(family.random.Below(cluster.groups));
  size_t orders = 0;
  for (Spell spell; orders < kArbitraryMax && family.NextSpell(spell); ++orders) {
    family.plan.push_back({.at = spell.begin,
                           .kind = faults::kAskChange,
                           .node = family.DrawNode(),
                           .amount = slots,
                           .detail = NameOfStep(kSteps[family.random.Below(std::size(kSteps))]),
                           .lasts = spell.end - spell.begin});
  }
}

}  // namespace paxosstore::sim
