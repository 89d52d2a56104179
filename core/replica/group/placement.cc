#include "core/replica/group/placement.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

// CRC16 with polynomial 0x1021, start 0, no reflection: the XMODEM variant.
constexpr std::array<uint16_t, 256> kCrcTable = [] {
  std::array<uint16_t, 256> table{};
  for (uint32_t byte = 0; byte < 256; ++byte) {
    uint32_t crc = byte << 8;
    for (int bit = 0; bit < 8; ++bit) crc = (crc << 1) ^ ((crc & 0x8000) != 0 ? 0x1021 : 0);
    table[byte] = static_cast<uint16_t>(crc);
  }
  return table;
}();

// One of 2·n orders: each node is the first in two, once before each of its neighbours.
Placement::Nodes InTurn(Placement::Nodes nodes, size_t turn) {
  std::rotate(nodes.begin(), nodes.begin() + static_cast<ptrdiff_t>(turn / 2), nodes.end());
  if (turn % 2 == 1) std::reverse(nodes.begin() + 1, nodes.end());
  return nodes;
}

// The first slot for which slot * parts / kSlots is `part`.
uint32_t FirstSlot(size_t part, size_t parts) {
  return static_cast<uint32_t>((part * kSlots + parts - 1) / parts);
}

}  // namespace

uint16_t SlotOfObject(std::string_view object) {
  uint16_t crc = 0;
  for (char c : object) {
    crc = static_cast<uint16_t>((crc << 8) ^
                                kCrcTable[((crc >> 8) ^ static_cast<uint8_t>(c)) & 0xff]);
  }
  return crc % kSlots;
}

Placement::Placement(Nodes nodes, uint32_t slices, uint32_t groups)
    : nodes_(std::move(nodes)), slices_(slices), runs_(groups), groups_(groups, nodes_) {
  CHECK(!nodes_.empty());
  CHECK(slices_ > 0);
  for (size_t i = 1; i < nodes_.size(); ++i) CHECK(nodes_[i - 1] < nodes_[i]);
  for (uint32_t group = 0; group < groups; ++group) {
    for (size_t turn = 0; turn < 2 * nodes_.size(); turn += groups == 1 ? 2 : 1) {
      patterns_.push_back({group, InTurn(nodes_, turn)});
    }
  }
}

Placement::Placement(const std::array<Nodes, kZones>& zones, uint32_t slices) : slices_(slices) {
  const size_t size = zones[0].size();
  CHECK(size > 0 && size <= kNodesOfZoneMax);
  CHECK(slices_ > 0);
  for (const Nodes& zone : zones) {
    CHECK_EQ(zone.size(), size);
    nodes_.insert(nodes_.end(), zone.begin(), zone.end());
  }
  std::sort(nodes_.begin(), nodes_.end());
  for (size_t group = 0; group < size * size * size; ++group) {
    Nodes& nodes = groups_.emplace_back(Nodes{
        zones[0][group / (size * size)], zones[1][group / size % size], zones[2][group % size]});
    std::sort(nodes.begin(), nodes.end());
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
    const size_t group = (place[0] * size + place[1]) * size + place[2];
    patterns_.push_back(
        {static_cast<uint32_t>(group),
         {zones[zone][place[zone]], zones[second][place[second]], zones[third][place[third]]}});
  }
  runs_ = patterns_.size();
}

// With one group it is a rule of older versions: who owns the first entry must never be in doubt.
// Otherwise each pattern has slots that follow each other, so clients need to know few ranges.
const Placement::Pattern& Placement::PatternOf(uint32_t slot) const {
  const size_t count = patterns_.size();
  if (runs_ == 1) {
    const size_t turn = slot / slices_;
    return patterns_[MUTATE(kOwnerDerivedAnew, turn, turn + 1) % count];
  }
  return patterns_[slot * count / kSlots];
}

bool Placement::Holds(NodeId node, ShardId shard) const {
  const Nodes& nodes = ReplicasOf(shard);
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// The slice and the preferred replica take different digits of the slot number, so that each
// slice's load spreads over all nodes.
ShardId Placement::ShardOfObject(std::string_view object) const {
  const uint32_t slot = SlotOfObject(object);
  return ShardId(PatternOf(slot).group * slices_ + slot % slices_);
}

const Placement::Nodes& Placement::OrderOf(std::string_view object) const {
  return PatternOf(SlotOfObject(object)).order;
}

size_t Placement::TurnOf(size_t members, uint32_t slot) const {
  if (runs_ == 1) return slot / slices_ % members * 2;
  return slot * runs_ * 2 * members / kSlots % (2 * members);
}

Placement::Nodes Placement::OrderAmong(Nodes members, std::string_view object) const {
  const size_t turn = TurnOf(members.size(), SlotOfObject(object));
  return InTurn(std::move(members), turn);
}

size_t Placement::PreferredAmong(size_t count, std::string_view object) const {
  return TurnOf(count, SlotOfObject(object)) / 2;
}

std::vector<Placement::SlotRange> Placement::SlotRanges(
    const std::map<uint32_t, Nodes>& members) const {
  std::vector<SlotRange> ranges;
  const size_t of_run = patterns_.size() / runs_;
  for (size_t run = 0; run < runs_; ++run) {
    const uint32_t group = patterns_[run * of_run].group;
    const auto now = members.find(group);
    const size_t turns = now == members.end() ? of_run : 2 * now->second.size();
    for (size_t turn = 0; turn < turns; ++turn) {
      const size_t part = run * turns + turn;
      ranges.push_back({FirstSlot(part, runs_ * turns), FirstSlot(part + 1, runs_ * turns) - 1,
                        group,
                        now == members.end() ? patterns_[part].order : InTurn(now->second, turn)});
    }
  }
  return ranges;
}

}  // namespace paxosstore
