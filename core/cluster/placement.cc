#include "core/cluster/placement.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/paxos/group.h"

namespace paxosstore {
namespace {

// Returns order number `turn` of the 2·n orders of n nodes. Each node is first in two of them: once
// followed by the next node, and once by the previous one.
Placement::Nodes InTurn(Placement::Nodes nodes, size_t turn) {
  std::rotate(nodes.begin(), nodes.begin() + static_cast<ptrdiff_t>(turn / 2), nodes.end());
  if (turn % 2 == 1) std::reverse(nodes.begin() + 1, nodes.end());
  return nodes;
}

// Returns which of the group's node orders (see InTurn) applies to `slot`. Each order covers
// consecutive slots, so clients need to know only a few ranges.
size_t TurnIn(const SlotGroup& group, uint32_t slot) {
  return group.slots.PartOf(slot, 2 * static_cast<uint32_t>(group.nodes.size()));
}

void AddRanges(const SlotGroup& group, std::vector<Placement::SlotRange>& ranges) {
  const uint32_t turns = 2 * static_cast<uint32_t>(group.nodes.size());
  for (uint32_t turn = 0; turn < turns; ++turn) {
    if (const std::optional<Slots> slots = group.slots.Part(turn, turns))
      ranges.push_back({slots->first, slots->last, InTurn(group.nodes, turn)});
  }
}

Placement::Nodes Ascending(Placement::Nodes nodes) {
  std::ranges::sort(nodes);
  return nodes;
}

}  // namespace

Placement::Placement(Nodes nodes, uint32_t shards)
    : nodes_(std::move(nodes)),
      shards_(shards),
      initial_members_(Configuration::OfFounders(nodes_)) {
  CHECK(!nodes_.empty());
  CHECK(shards_ > 0);
  for (size_t i = 1; i < nodes_.size(); ++i) CHECK(nodes_[i - 1] < nodes_[i]);
}

// The groups form a Latin square: any two nodes of different zones share exactly one of C² groups.
// In a group each of the six orders has equally many slots.
Placement::Placement(const std::array<Nodes, kZones>& zones, uint32_t shards) : shards_(shards) {
  const auto size = static_cast<uint32_t>(zones[0].size());
  CHECK(size > 0 && size <= kNodesOfZoneMax);
  CHECK(shards_ > 0);
  for (const Nodes& zone : zones) {
    CHECK_EQ(zone.size(), zones[0].size());
    nodes_.insert(nodes_.end(), zone.begin(), zone.end());
  }
  std::ranges::sort(nodes_);
  initial_members_ = Configuration::OfFounders(nodes_);
  initial_members_.has_had_groups = true;
  for (uint32_t i = 0; i < size * size; ++i) {
    const uint32_t third = MUTATE(kTwoZonesPaired, i / size + i, i) % size;
    initial_members_.groups.push_back(
        {*Slots().Part(i, size * size),
         Ascending({zones[0][i / size], zones[1][i % size], zones[2][third]})});
  }
}

Placement Placement::Of(const Nodes& initial_members, uint32_t shards) {
  if (initial_members.size() <= kReplicasMax) return Placement(initial_members, shards);
  std::array<Nodes, kZones> zones;
  for (size_t i = 0; i < initial_members.size(); ++i)
    zones[i * kZones / initial_members.size()].push_back(initial_members[i]);
  return Placement(zones, shards);
}

ShardId Placement::ShardOfObject(std::string_view object) const {
  return ShardId(SlotOfObject(object) % shards_);
}

// Returns the position of the slot's preferred replica among the members, if all of them hold all
// slots. The shard and the preferred replica take different digits of the slot number, so that each
// shard's load spreads over all nodes. The formula must never change, because nodes of all versions
// have to agree on the owner of an object's first entry.
size_t Placement::PreferredIndex(const Configuration& now, uint32_t slot) const {
  const size_t turn = slot / shards_;
  if (now.changed()) return turn % now.members.size();
  return MUTATE(kOwnerDerivedAnew, turn, turn + 1) % nodes_.size();
}

Placement::Nodes Placement::OrderOf(std::string_view object, const Configuration& now) const {
  const uint32_t slot = SlotOfObject(object);
  if (const SlotGroup* group = FindGroup(now.groups, slot))
    return InTurn(group->nodes, TurnIn(*group, slot));
  return InTurn(now.changed() ? now.Nodes() : nodes_, 2 * PreferredIndex(now, slot));
}

NodeId Placement::PreferredReplica(std::string_view object, const Configuration& now) const {
  const uint32_t slot = SlotOfObject(object);
  if (const SlotGroup* group = FindGroup(now.groups, slot))
    return group->nodes[TurnIn(*group, slot) / 2];
  const size_t index = PreferredIndex(now, slot);
  return now.changed() ? now.members[index].id : nodes_[index];
}

std::vector<Placement::SlotRange> Placement::SlotRanges(const Configuration& newest) const {
  const Configuration& now = newest.changed() ? newest : initial_members_;
  std::vector<SlotRange> ranges;
  if (now.changed() || !now.groups.empty()) {
    for (const SlotGroup& group : now.AllGroups()) AddRanges(group, ranges);
    return ranges;
  }
  const auto count = static_cast<uint32_t>(nodes_.size());
  for (uint32_t i = 0; i < count; ++i) {
    const Slots slots = *Slots().Part(i, count);
    ranges.push_back({slots.first, slots.last, InTurn(nodes_, 2 * size_t{i})});
  }
  return ranges;
}

}  // namespace paxosstore
