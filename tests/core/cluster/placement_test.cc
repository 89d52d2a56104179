#include "core/cluster/placement.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

TEST(Slot, HasTheKnownVectors) {
  struct Case {
    std::string object;
    uint16_t slot;
  };
  // The first is CRC16/XMODEM's check value, 0x31C3; the others are answers of CLUSTER KEYSLOT.
  const std::vector<Case> cases = {
      {"123456789", 12739}, {"", 0},        {"foo", 12182},
      {"bar", 5061},        {"hello", 866}, {"somekey", 11058},
  };
  for (const Case& c : cases) EXPECT_EQ(SlotOfObject(c.object), c.slot) << c.object;
}

TEST(Slot, IsTheCrcComputedBitByBit) {
  std::string object;
  uint16_t crc = 0;
  for (int i = 0; i < 2000; ++i) {
    const auto byte = static_cast<uint8_t>(i * 37 + i / 256);
    object += static_cast<char>(byte);
    crc ^= static_cast<uint16_t>(byte << 8);
    for (int bit = 0; bit < 8; ++bit) crc = static_cast<uint16_t>(crc << 1 ^ (crc >> 15) * 0x1021);
    ASSERT_EQ(SlotOfObject(object), crc % kSlots) << object.size() << " bytes";
  }
}

TEST(Slot, TakesBytesAboveSevenBitsAsUnsigned) {
  EXPECT_EQ(SlotOfObject("\xff"), 0x1ef0 % 16384);
  EXPECT_EQ(SlotOfObject(std::string("\x00\xff", 2)), SlotOfObject("\xff"))
      << "leading zeros do not count in this CRC";
}

TEST(HashTag, FollowsTheRuleOfRedisCluster) {
  struct Case {
    std::string key;
    std::string object;
  };
  const std::vector<Case> cases = {
      {"user:1000", "user:1000"},
      {"{user1000}.following", "user1000"},
      {"a{b}c{d}e", "b"},            // the first pair
      {"foo{}{bar}", "foo{}{bar}"},  // an empty tag is none, and ends the search
      {"foo{{bar}}zap", "{bar"},     // up to the first closing brace
      {"foo{bar}{zap}", "bar"},
      {"foo{bar", "foo{bar"},
      {"foo}bar{", "foo}bar{"},
      {"}{x}", "x"},
      {"{}", "{}"},
      {"", ""},
  };
  for (const Case& c : cases) EXPECT_EQ(ObjectOfKey(c.key), c.object) << c.key;
}

TEST(HashTag, IsItselfItsObject) {
  // What is stored under an object's name is found again: the name of an object has no tag but
  // where the braces are part of it.
  for (const std::string key : {"{a}b", "plain", "x{}y"}) {
    const std::string object(ObjectOfKey(key));
    EXPECT_EQ(ObjectOfKey(object), object);
  }
}

class PlacementOf : public testing::TestWithParam<uint32_t> {
 protected:
  const Placement placement_{{NodeId(1), NodeId(2), NodeId(3)}, GetParam()};
};

TEST_P(PlacementOf, EveryShardSpreadsItsObjectsOverAllPreferredReplicas) {
  std::map<std::pair<ShardId, NodeId>, int> count;
  const int objects = 12'000;
  for (int i = 0; i < objects; ++i) {
    const std::string object = "key:" + std::to_string(i);
    ++count[{placement_.ShardOfObject(object), placement_.PreferredReplica(object, {})}];
  }
  const int cells = static_cast<int>(GetParam()) * 3;
  ASSERT_EQ(count.size(), static_cast<size_t>(cells));
  for (const auto& [cell, n] : count) {
    EXPECT_GT(n, objects / cells * 2 / 3);
    EXPECT_LT(n, objects / cells * 3 / 2);
  }
}

TEST_P(PlacementOf, ShardsAreNumberedFromZero) {
  for (int i = 0; i < 1000; ++i) {
    EXPECT_LT(placement_.ShardOfObject("key:" + std::to_string(i)), ShardId(GetParam()));
  }
}

INSTANTIATE_TEST_SUITE_P(Shards, PlacementOf, testing::Values(1u, 2u, 3u, 8u));

// Zone z has the nodes z+1, z+4, z+7 ...
Placement MiniCluster(uint32_t nodes_of_zone, uint32_t shards) {
  std::array<Placement::Nodes, Placement::kZones> zones;
  for (uint32_t i = 0; i < nodes_of_zone * zones.size(); ++i)
    zones[i % zones.size()].push_back(NodeId(i + 1));
  return {zones, shards};
}
size_t ZoneOf(NodeId node) { return (node.value() - 1) % Placement::kZones; }

void ForEachMiniCluster(const std::function<void(size_t size, const Placement&)>& check) {
  for (uint32_t size = 1; size <= Placement::kNodesOfZoneMax; ++size) {
    SCOPED_TRACE(size);
    check(size, MiniCluster(size, 3));
  }
}

TEST(MiniClusters, EveryObjectHasAReplicaInEachZone) {
  ForEachMiniCluster([](size_t, const Placement& placement) {
    for (const Placement::SlotRange& range : placement.SlotRanges()) {
      std::set<size_t> zones;
      for (const NodeId node : range.order) zones.insert(ZoneOf(node));
      ASSERT_EQ(range.order.size(), Placement::kZones);
      ASSERT_EQ(zones.size(), Placement::kZones);
    }
  });
}

TEST(MiniClusters, AFailedNodesLoadGoesInEqualPartsToTheOtherZones) {
  ForEachMiniCluster([](size_t size, const Placement& placement) {
    std::map<NodeId, size_t> firsts;
    std::map<std::pair<NodeId, NodeId>, size_t> next;
    const std::vector<Placement::SlotRange> patterns = placement.SlotRanges();
    for (const Placement::SlotRange& pattern : patterns) {
      ++firsts[pattern.order.at(0)];
      ++next[{pattern.order.at(0), pattern.order.at(1)}];
      ASSERT_LE(pattern.last - pattern.first, kSlots / patterns.size());
    }
    ASSERT_EQ(firsts.size(), 3 * size);
    for (const auto& [node, count] : firsts) ASSERT_EQ(count * 3 * size, patterns.size());
    ASSERT_EQ(next.size(), 3 * size * 2 * size);
    for (const auto& [pair, count] : next) ASSERT_EQ(count * 2 * size, firsts[pair.first]);
  });
}

TEST(MiniClusters, RangesOfSlotsAreWhatTheObjectsGoBy) {
  ForEachMiniCluster([](size_t, const Placement& placement) {
    const std::vector<Placement::SlotRange> ranges = placement.SlotRanges();
    uint32_t expected = 0;
    for (const Placement::SlotRange& range : ranges) {
      ASSERT_EQ(range.first, expected);
      ASSERT_GE(range.last, range.first);
      expected = range.last + 1;
    }
    EXPECT_EQ(expected, kSlots);
    std::set<ShardId> shards;
    for (int i = 0; i < 20'000; ++i) {
      const std::string object = "key:" + std::to_string(i);
      const ShardId shard = *shards.insert(placement.ShardOfObject(object)).first;
      const Configuration& initial_members = placement.InitialMembersOf(shard);
      Placement::Nodes order = placement.OrderOf(object, initial_members);
      ASSERT_EQ(order, std::ranges::lower_bound(ranges, uint32_t{SlotOfObject(object)}, {},
                                                &Placement::SlotRange::last)
                           ->order);
      ASSERT_EQ(order.front(), placement.PreferredReplica(object, initial_members));
      std::ranges::sort(order);
      ASSERT_EQ(order, initial_members.HoldersOf(object));
    }
    EXPECT_EQ(shards.size(), placement.shards());
  });
}

INSTANTIATE_TEST_SUITE_P(MiniClusters, PlantedBugCases,
                         testing::Values(PlantedBugCase{
                             "kTwoZonesPaired",
                             "MiniClusters.AFailedNodesLoadGoesInEqualPartsToTheOtherZones"}),
                         PlantedBugCases::NameOf);

TEST(PlacementDeathTest, RefusesNodesOutOfOrder) {
  EXPECT_DEATH(Placement({NodeId(2), NodeId(1)}, 1), "CHECK failed");
  EXPECT_DEATH(Placement({NodeId(1), NodeId(1)}, 1), "CHECK failed");
  EXPECT_DEATH(Placement(Placement::Nodes(), 1), "CHECK failed");
  EXPECT_DEATH(Placement({NodeId(1)}, 0), "CHECK failed");
}

}  // namespace
}  // namespace paxosstore
