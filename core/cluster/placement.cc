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

// Each order covers consecutive slots, so clients need to know only a few ranges.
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

Placement::Placement(Nodes nodes, uint32_t slices, uint32_t sets)
    : nodes_(std::move(nodes)),
      slices_(slices),
      runs_(sets),
      sets_(sets, {Configuration::OfFounders(nodes_)}) {
  CHECK(!nodes_.empty());
  CHECK(slices_ > 0);
  for (size_t i = 1; i < nodes_.size(); ++i) CHECK(nodes_[i - 1] < nodes_[i]);
  for (uint32_t set = 0; set < sets; ++set) {
    for (size_t turn = 0; turn < 2 * nodes_.size(); turn += sets == 1 ? 2 : 1) {
      patterns_.push_back({set, InTurn(nodes_, turn)});
    }
  }
  DealOutSlots();
}

Placement::Placement(const std::array<Nodes, kZones>& zones, uint32_t slices, uint32_t sets)
    : slices_(slices) {
  const size_t size = zones[0].size();
  CHECK(size > 0 && size <= (sets == 1 ? kNodesOfZoneMax : kNodesOfZoneWithSetsMax));
  CHECK(slices_ > 0 && (sets == 1 || sets == size * size * size));
  for (const Nodes& zone : zones) {
    CHECK_EQ(zone.size(), size);
    nodes_.insert(nodes_.end(), zone.begin(), zone.end());
  }
  std::ranges::sort(nodes_);
  sets == 1 ? FoundOneSet(zones) : FoundSetForEachGroup(zones);
  DealOutSlots();
}

Placement Placement::Of(const Nodes& initial_members, uint32_t slices, uint32_t sets) {
  if (initial_members.size() <= kReplicasMax) return Placement(initial_members, slices, sets);
  std::array<Nodes, kZones> zones;
  for (size_t i = 0; i < initial_members.size(); ++i)
    zones[i * kZones / initial_members.size()].push_back(initial_members[i]);
  return Placement(zones, slices, sets);
}

// A Latin square: any two nodes of different zones share exactly one of C² groups. In a group each
// of the six orders has equally many slots.
void Placement::FoundOneSet(const std::array<Nodes, kZones>& zones) {
  Configuration initial_members = Configuration::OfFounders(nodes_);
  initial_members.data_format = kDataFormatOfGroups;
  const auto size = static_cast<uint32_t>(zones[0].size());
  for (uint32_t i = 0; i < size * size; ++i) {
    const uint32_t third = MUTATE(kTwoZonesPaired, i / size + i, i) % size;
    initial_members.groups.push_back(
        {*Slots().Part(i, size * size),
         Ascending({zones[0][i / size], zones[1][i % size], zones[2][third]})});
  }
  sets_.push_back({std::move(initial_members)});
  patterns_.push_back({0, {}});
}

void Placement::FoundSetForEachGroup(const std::array<Nodes, kZones>& zones) {
  const size_t size = zones[0].size();
  for (size_t set = 0; set < size * size * size; ++set) {
    sets_.push_back({Configuration::OfFounders(Ascending(
        {zones[0][set / (size * size)], zones[1][set / size % size], zones[2][set % size]}))});
  }
  // The first node and those of the two other zones, in every combination. Of the other two each is
  // the next in half of them; if C is odd, this takes two rounds.
  const size_t pairs = size * size;
  const size_t rounds = size % 2 == 0 ? 1 : 2;
  for (size_t i = 0; i < kZones * size * pairs * rounds; ++i) {
    const size_t zone = i % kZones;
    const size_t pair = i / (kZones * size);
    std::array<size_t, kZones> place{};
    place[zone] = i / kZones % size;
    size_t second = (zone + 1) % kZones, third = (zone + 2) % kZones;
    place[second] = pair % size;
    place[third] = pair / size % size;
    if ((place[second] + place[third] + pair / pairs) % 2 == 1) std::swap(second, third);
    const size_t set = (place[0] * size + place[1]) * size + place[2];
    patterns_.push_back(
        {static_cast<uint32_t>(set),
         {zones[zone][place[zone]], zones[second][place[second]], zones[third][place[third]]}});
  }
  runs_ = static_cast<uint32_t>(patterns_.size());
}

void Placement::DealOutSlots() {
  for (uint32_t run = 0; run < runs_; ++run) {
    SlotSet& slots = sets_[patterns_[run * patterns_.size() / runs_].set].slots;
    slots = slots | *Slots().Part(run, runs_);
  }
}

// With one set, the formula must stay that of older versions, because all nodes have to agree on
// the owner of an object's first entry.
const Placement::Pattern& Placement::PatternOf(uint32_t slot) const {
  const size_t count = patterns_.size();
  if (runs_ == 1) {
    const size_t turn = slot / slices_;
    return patterns_[MUTATE(kOwnerDerivedAnew, turn, turn + 1) % count];
  }
  return patterns_[slot * count / kSlots];
}

// The slice and the preferred replica take different digits of the slot number, so that each
// slice's load spreads over all nodes.
ShardId Placement::ShardOfObject(std::string_view object) const {
  const uint32_t slot = SlotOfObject(object);
  return ShardId(PatternOf(slot).set * slices_ + slot % slices_);
}

size_t Placement::TurnOf(size_t members, uint32_t slot) const {
  if (runs_ == 1) return slot / slices_ % members * 2;
  return size_t{slot} * runs_ * 2 * members / kSlots % (2 * members);
}

Placement::Nodes Placement::OrderOf(std::string_view object, const Configuration& now) const {
  const uint32_t slot = SlotOfObject(object);
  if (const SlotGroup* group = FindGroup(now.groups, slot))
    return InTurn(group->nodes, TurnIn(*group, slot));
  if (!now.changed()) return PatternOf(slot).order;
  return InTurn(now.Nodes(), TurnOf(now.members.size(), slot));
}

NodeId Placement::PreferredReplica(std::string_view object, const Configuration& now) const {
  const uint32_t slot = SlotOfObject(object);
  if (const SlotGroup* group = FindGroup(now.groups, slot))
    return group->nodes[TurnIn(*group, slot) / 2];
  if (!now.changed()) return PatternOf(slot).order.front();
  return now.members[TurnOf(now.members.size(), slot) / 2].id;
}

std::vector<Placement::SlotRange> Placement::SlotRanges(
    const std::map<uint32_t, Configuration>& changed) const {
  const auto newest = [&](uint32_t set) -> const Configuration& {
    return changed.contains(set) ? changed.at(set) : sets_[set].initial_members;
  };
  std::vector<SlotRange> ranges;
  for (uint32_t set = 0; set < sets(); ++set) {
    for (const SlotGroup& group : newest(set).groups) AddRanges(group, ranges);
  }
  const auto of_run = static_cast<uint32_t>(patterns_.size()) / runs_;
  for (uint32_t run = 0; run < runs_; ++run) {
    const Configuration& now = newest(patterns_[run * of_run].set);
    const uint32_t turns = now.changed() ? 2 * static_cast<uint32_t>(now.members.size()) : of_run;
    for (uint32_t turn = 0; turn < turns && now.groups.empty(); ++turn) {
      const uint32_t part = run * turns + turn;
      const Slots slots = *Slots().Part(part, runs_ * turns);
      ranges.push_back({slots.first, slots.last,
                        now.changed() ? InTurn(now.Nodes(), turn) : patterns_[part].order});
    }
  }
  std::ranges::sort(ranges, {}, &SlotRange::first);
  return ranges;
}

}  // namespace paxosstore
