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

}  // namespace

uint16_t SlotOfObject(std::string_view object) {
  uint16_t crc = 0;
  for (char c : object) {
    crc = static_cast<uint16_t>((crc << 8) ^
                                kCrcTable[((crc >> 8) ^ static_cast<uint8_t>(c)) & 0xff]);
  }
  return crc % kSlots;
}

Placement::Placement(Nodes nodes, uint32_t slices) : nodes_(std::move(nodes)), slices_(slices) {
  CHECK(!nodes_.empty());
  CHECK(slices_ > 0);
  for (size_t i = 1; i < nodes_.size(); ++i) CHECK(nodes_[i - 1] < nodes_[i]);
  groups_.push_back(nodes_);
  for (size_t first = 0; first < nodes_.size(); ++first) {
    Pattern& pattern = patterns_.emplace_back(Pattern{0, nodes_});
    std::rotate(pattern.order.begin(), pattern.order.begin() + static_cast<ptrdiff_t>(first),
                pattern.order.end());
  }
}

Placement::Placement(const std::array<Nodes, kZones>& zones, uint32_t slices)
    : slices_(slices), zones_(zones) {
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
}

// Without zones it is a rule of older versions: who owns the first entry must never be in doubt. In
// a mini-cluster each pattern has slots that follow each other, so clients need to know few ranges.
const Placement::Pattern& Placement::PatternOf(uint32_t slot) const {
  const size_t count = patterns_.size();
  if (!HasZones()) {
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

Placement::Nodes Placement::NearestFirst(NodeId from, std::string_view object) const {
  Nodes order = OrderOf(object);
  for (const Nodes& zone : zones_) {
    if (std::ranges::find(zone, from) == zone.end()) continue;
    const auto near = std::ranges::find_first_of(order, zone);
    std::rotate(order.begin(), near, near + 1);
  }
  return order;
}

std::vector<Placement::SlotRange> Placement::SlotRanges() const {
  std::vector<SlotRange> ranges;
  const auto count = static_cast<uint32_t>(patterns_.size());
  for (uint32_t i = 0; i < count; ++i) {
    // The first slot for which slot * count / kSlots is i.
    const uint32_t first = (i * kSlots + count - 1) / count;
    const uint32_t next = ((i + 1) * kSlots + count - 1) / count;
    ranges.push_back({first, next - 1, &patterns_[i].order});
  }
  return ranges;
}

}  // namespace paxosstore
