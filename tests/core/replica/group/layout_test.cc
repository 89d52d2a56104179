#include "core/replica/membership/layout.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "core/replica/group/placement.h"
#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

using Nodes = std::set<NodeId>;
using testing::HasSubstr;

Nodes Ids(std::initializer_list<uint32_t> ids) {
  Nodes nodes;
  for (const uint32_t id : ids) nodes.emplace(id);
  return nodes;
}

// Nodes 1, 4, 7 ... are one zone.
Nodes Join(Layout& layout, uint32_t count, const std::string& region = "") {
  Nodes joining;
  for (auto id = static_cast<uint32_t>(layout.zones.size() + 1); joining.size() < count; ++id) {
    layout.zones[*joining.emplace(id).first] = region + "abc"[(id - 1) % 3];
  }
  return joining;
}

Layout ThreeFounders(size_t groups, const std::string& region = "") {
  Layout layout;
  layout.groups.assign(groups, Join(layout, 3, region));
  return layout;
}

int64_t Holding(const Layout& layout, const Nodes& together) {
  return std::ranges::count_if(
      layout.groups, [&](const Nodes& group) { return std::ranges::includes(group, together); });
}

size_t CountZones(const Layout& layout, const auto& nodes) {
  std::set<std::string> zones;
  for (const NodeId node : nodes) zones.insert(layout.zones.at(node));
  return zones.size();
}

void ExpectEven(const Layout& layout) {
  std::map<NodeId, int64_t> held;
  for (const Nodes& group : layout.groups) {
    ASSERT_EQ(group.size(), 3u);
    ASSERT_EQ(CountZones(layout, group), 3u);
    for (const NodeId node : group) ++held[node];
  }
  std::map<std::string, std::set<int64_t>> of_zone;
  for (const auto& [node, zone] : layout.zones) {
    if (!layout.leaving.contains(node)) of_zone[zone].insert(held[node]);
  }
  for (const auto& [zone, counts] : of_zone)
    ASSERT_LE(*counts.rbegin() - *counts.begin(), 1) << zone;
  for (const NodeId node : layout.leaving) ASSERT_EQ(held[node], 0);
}

TEST(Layouts, EachNodeOfSixSharesAsMuchWithEachOfTheOtherZones) {
  Layout layout = ThreeFounders(8);
  ASSERT_TRUE(layout.Balance(Join(layout, 3)).ok());
  ExpectEven(layout);
  for (uint32_t a = 1; a <= 6; ++a) {
    for (uint32_t b = 1; b < a; ++b)
      EXPECT_EQ(Holding(layout, Ids({a, b})), a % 3 == b % 3 ? 0 : 2) << a << " and " << b;
  }
}

TEST(Layouts, OnlyWhatANewNodeGetsMoves) {
  for (const size_t groups : {7, 8, 64}) {
    Layout layout = ThreeFounders(groups);
    while (layout.zones.size() < 21) {
      const Layout before = layout;
      const Nodes joining = Join(layout, 1);
      ASSERT_TRUE(layout.Balance(joining).ok());
      ExpectEven(layout);
      for (size_t g = 0; g < groups; ++g)
        EXPECT_TRUE(layout.groups[g] == before.groups[g] ||
                    layout.groups[g].contains(*joining.begin()));
    }
    for (uint32_t id = 1; id <= 18; ++id) {
      layout.leaving.emplace(id);
      ASSERT_TRUE(layout.Balance().ok());
      ExpectEven(layout);
    }
  }
}

TEST(Layouts, AThousandNodesGetEqualShares) {
  Layout layout = ThreeFounders(2048);
  ASSERT_TRUE(layout.Balance(Join(layout, 997)).ok());
  ExpectEven(layout);
}

TEST(Layouts, AGroupHasAReplicaInEachZoneAtEveryStep) {
  Layout layout = ThreeFounders(1);
  Join(layout, 3);
  layout.zones[NodeId(4)].swap(layout.zones[NodeId(6)]);
  ASSERT_TRUE(layout.MoveGroups({0}, Ids({4, 5, 6})).ok());
  Configuration now = Configuration::OfFounders({NodeId(1), NodeId(2), NodeId(3)});
  while (const std::optional<MemberChange> change = layout.NextChange(0, now.Nodes())) {
    now = AfterChange(now, *change).value();
    EXPECT_LE(now.members.size(), 4u);
    EXPECT_EQ(CountZones(layout, now.Nodes()), 3u);
  }
  EXPECT_EQ(now.id, ConfigurationId(6));
}

TEST(Layouts, AGroupThatHasLostTheFifthMemberOnItsWayGetsOneAgain) {
  Layout layout{{Ids({2, 3, 4, 5}), Ids({1, 2, 3, 4, 5})}, {}, {}};
  for (uint32_t id = 1; id <= 6; ++id) layout.zones[NodeId(id)] = "abcdea"[id - 1];
  Layout moved = layout;
  ASSERT_TRUE(layout.Balance(Ids({6})).ok());
  EXPECT_EQ(layout.groups[0], Ids({2, 3, 4, 5, 6}));
  ASSERT_TRUE(moved.MoveGroups({0}, Ids({6})).ok());
  EXPECT_EQ(moved.groups, layout.groups);
}

TEST(Layouts, SlotsStayInTheirRegion) {
  Layout layout = ThreeFounders(4, "eu/");
  const Nodes abroad = Join(layout, 3, "us/");
  EXPECT_THAT(Layout(layout).Balance(abroad).message(), HasSubstr("would hold nothing"));
  ASSERT_TRUE(layout.MoveGroups({3}, abroad).ok());
  layout.zones[NodeId(7)] = "us/d";
  ASSERT_TRUE(layout.Balance(Ids({7})).ok());
  EXPECT_THAT(layout.groups, testing::ElementsAre(Ids({1, 2, 3}), Ids({1, 2, 3}), Ids({1, 2, 3}),
                                                  Ids({4, 5, 6, 7})));
}

TEST(Layouts, WhatIsNotPossibleIsRefusedWithItsReason) {
  Layout layout = ThreeFounders(1);
  const Nodes joining = Join(layout, 1);
  EXPECT_THAT(Layout(layout).Balance(joining).message(),
              HasSubstr("fewer groups of slots than nodes"));
  EXPECT_THAT(Layout(layout).MoveGroups({0}, Ids({1, 2, 4})).message(),
              HasSubstr("second one in zone"));
  layout.leaving = Ids({2});
  EXPECT_THAT(Layout(layout).Balance().message(), HasSubstr("fewer than three"));
  EXPECT_THAT(Layout(layout).MoveGroups({0}, Ids({2})).message(), HasSubstr("never used again"));
}

TEST(Layouts, ClientsAreToldTheOrderThatNodesUse) {
  const Placement placement({NodeId(1), NodeId(2), NodeId(3)}, /*slices=*/2, /*groups=*/5);
  const std::map<uint32_t, Placement::Nodes> moved = {
      {1, {NodeId(2), NodeId(4), NodeId(6), NodeId(8)}}};
  const std::vector<Placement::SlotRange> ranges = placement.SlotRanges(moved);
  for (int i = 0; i < 5000; ++i) {
    const std::string object = std::to_string(i);
    const auto range = std::ranges::lower_bound(ranges, uint32_t{SlotOfObject(object)}, {},
                                                &Placement::SlotRange::last);
    ASSERT_EQ(range->group, placement.ShardOfObject(object).value() / 2);
    ASSERT_EQ(range->order, range->group == 1 ? placement.OrderAmong(moved.at(1), object)
                                              : placement.OrderOf(object));
  }
}

INSTANTIATE_TEST_SUITE_P(
    Layouts, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kSamePartnersAlways", "Layouts.EachNodeOfSixSharesAsMuchWithEachOfTheOtherZones"},
        {"kRegionsIgnored", "Layouts.SlotsStayInTheirRegion"},
        {"kMoveEmptiesAZone", "Layouts.AGroupHasAReplicaInEachZoneAtEveryStep"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
