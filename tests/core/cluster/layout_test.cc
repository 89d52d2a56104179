#include "core/cluster/layout.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "core/cluster/placement.h"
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

Layout ThreeInitialMembers(const std::string& region = "") {
  Layout layout;
  layout.parts = {{SlotSet::All(), Join(layout, 3, region)}};
  return layout;
}

SlotSet Holding(const Layout& layout, const Nodes& together) {
  SlotSet slots;
  for (const Layout::Part& part : layout.parts) {
    if (std::ranges::includes(part.nodes, together)) slots = slots | part.slots;
  }
  return slots;
}

size_t CountZones(const Layout& layout, const auto& nodes) {
  std::set<std::string> zones;
  for (const NodeId node : nodes) zones.insert(layout.zones.at(node));
  return zones.size();
}

// As paxosctl finds it afterwards.
void JoinEqualParts(Layout& layout) {
  std::vector<SlotGroup> groups;
  for (const Layout::Part& part : std::exchange(layout.parts, {})) {
    for (const Slots& slots : part.slots.ranges())
      groups.push_back({slots, {part.nodes.begin(), part.nodes.end()}});
  }
  layout.Include(groups);
}

// Within a twentieth, or one of the smallest parts.
void ExpectEven(const Layout& layout) {
  std::map<NodeId, uint32_t> held;
  for (const Layout::Part& part : layout.parts) {
    ASSERT_EQ(part.nodes.size(), 3u);
    ASSERT_EQ(CountZones(layout, part.nodes), 3u);
    for (const NodeId node : part.nodes) held[node] += part.slots.size();
  }
  ASSERT_EQ(Holding(layout, {}), SlotSet::All());
  std::map<std::string, std::set<uint32_t>> of_zone;
  for (const auto& [node, zone] : layout.zones) {
    if (!layout.leaving.contains(node)) of_zone[zone].insert(held[node]);
  }
  for (const auto& [zone, counts] : of_zone)
    ASSERT_LE(*counts.rbegin() - *counts.begin(), std::max(*counts.rbegin() / 20, 8u)) << zone;
  for (const NodeId node : layout.leaving) ASSERT_EQ(held[node], 0u);
}

// Makes all changes that lead to the layout.
Configuration Follow(const Layout& layout, Configuration now) {
  while (const std::optional<MemberChange> change = layout.NextChange(now)) {
    now = AfterChange(now, *change).value();
    EXPECT_EQ(DecodeConfiguration(Encode(now)).value(), now);
    for (const SlotGroup& group : now.AllGroups()) {
      EXPECT_LE(group.nodes.size(), 4u);
      EXPECT_EQ(CountZones(layout, group.nodes), 3u);
    }
  }
  return now;
}

const Configuration kThree = Configuration::OfFounders({NodeId(1), NodeId(2), NodeId(3)});

TEST(Layouts, EachNodeOfSixSharesAsMuchWithEachOfTheOtherZones) {
  Layout layout = ThreeInitialMembers();
  ASSERT_TRUE(layout.Balance(Join(layout, 3)).ok());
  ExpectEven(layout);
  for (uint32_t a = 1; a <= 6; ++a) {
    for (uint32_t b = 1; b < a; ++b) {
      EXPECT_EQ(Holding(layout, Ids({a, b})).size(), a % 3 == b % 3 ? 0 : kSlots / 4)
          << a << " and " << b;
    }
  }
  const Configuration six = Follow(layout, kThree);
  EXPECT_EQ(six.groups.size(), 4u);
  EXPECT_EQ(six.id, ConfigurationId(6)) << "each node comes or goes once";
  layout.leaving = Ids({1, 2, 3});
  ASSERT_TRUE(layout.Balance().ok());
  EXPECT_EQ(ToString(Follow(layout, six)), "configuration 12: 4 5 6");
}

TEST(Layouts, HardlyMoreMovesThanWhatANewNodeGets) {
  Layout layout = ThreeInitialMembers();
  Configuration now = kThree;
  while (layout.zones.size() < 21) {
    const Nodes joining = Join(layout, 1);
    ASSERT_TRUE(layout.Balance(joining).ok());
    ExpectEven(layout);
    uint32_t needless = 0;
    for (const Layout::Difference& way : layout.DifferencesOf(now.AllGroups()))
      needless += way.wanted.contains(*joining.begin()) ? 0 : way.slots.size();
    EXPECT_LE(needless, kSlots / 20);
    now = Follow(layout, now);
    JoinEqualParts(layout);
    ASSERT_TRUE(layout.Balance().ok());
    EXPECT_FALSE(layout.NextChange(now).has_value()) << "it has come to rest";
    JoinEqualParts(layout);
  }
  for (uint32_t id = 1; id <= 18; ++id) {
    layout.leaving.emplace(id);
    ASSERT_TRUE(layout.Balance().ok());
    ExpectEven(layout);
    now = Follow(layout, now);
    JoinEqualParts(layout);
  }
  EXPECT_EQ(now.former.size(), 18u);
}

TEST(Layouts, AThousandNodesGetEqualShares) {
  Layout layout = ThreeInitialMembers();
  ASSERT_TRUE(layout.Balance(Join(layout, 997)).ok());
  ExpectEven(layout);
}

TEST(Layouts, AGroupHasAReplicaInEachZoneAtEveryStep) {
  Layout layout = ThreeInitialMembers();
  Join(layout, 3);
  layout.zones[NodeId(4)].swap(layout.zones[NodeId(6)]);
  ASSERT_TRUE(layout.Move(SlotSet::All(), Ids({4, 5, 6})).ok());
  const Configuration moved = Follow(layout, kThree);
  EXPECT_EQ(moved.id, ConfigurationId(6));
  EXPECT_FALSE(moved.has_had_groups);
  EXPECT_EQ(moved.data_format, 0u) << "older programs can do this";
}

// The next step towards the layout, as a node makes it: it knows the zones.
std::optional<Configuration> StepWithZones(const Layout& layout, const Configuration& now) {
  std::optional<MemberChange> change = layout.NextChange(now);
  if (!change.has_value()) return std::nullopt;
  for (const auto& [node, zone] : layout.zones) {
    if (node != change->member.id && zone == change->member.zone) change->same_zone.push_back(node);
  }
  return AfterChange(now, *change).value();
}

void ExpectAnyZoneMayBeDownOnTheWay(const Layout& layout, const Configuration& from) {
  for (std::optional<Configuration> now = from; now.has_value();
       now = StepWithZones(layout, *now)) {
    for (const auto& [in_it, down] : layout.zones) {
      std::vector<NodeId> up = now->Nodes();
      std::erase_if(up, [&, &zone = down](NodeId node) { return layout.zones.at(node) == zone; });
      EXPECT_TRUE(IsQuorum(up, *now)) << ToString(*now) << " without zone " << down;
    }
  }
}

TEST(Layouts, AnyZoneMayBeDownAtEveryStepAlsoAfterAMoveWasGivenUp) {
  Layout layout = ThreeInitialMembers();
  Join(layout, 4);
  layout.zones[NodeId(8)] = "d";
  Layout first = layout;
  ASSERT_TRUE(first.Move(Slots{0, 99}, Ids({4})).ok());
  const Configuration half_way = StepWithZones(first, kThree).value();
  ASSERT_EQ(ToString(half_way), "configuration 1: 1 2 3 4 [1 4] (0-99), 1 2 3 (100-16383)");
  for (const Configuration& from : {kThree, half_way}) {
    layout.parts.clear();
    layout.Include(from.AllGroups());
    for (const Nodes& to : {Ids({1}), Ids({4}), Ids({7}), Ids({5}), Ids({5, 6}), Ids({4, 5, 6}),
                            Ids({2, 3, 8}), Ids({1, 2, 3, 8}), Ids({5, 6, 7, 8})}) {
      Layout moved = layout;
      ASSERT_TRUE(moved.Move(Slots{50, 149}, to).ok());
      ExpectAnyZoneMayBeDownOnTheWay(moved, from);
    }
    Layout grown = layout;
    ASSERT_TRUE(grown.Balance(Ids({5, 6, 7, 8})).ok());
    ExpectAnyZoneMayBeDownOnTheWay(grown, from);
  }
}

constexpr uint32_t kFewNodes = 6;

bool AllQuorumsOverlap(const Configuration& one, const Configuration& other) {
  for (uint32_t bits = 0; bits < 1u << kFewNodes; ++bits) {
    std::vector<NodeId> some, rest;
    for (uint32_t i = 0; i < kFewNodes; ++i)
      ((bits >> i & 1) != 0 ? some : rest).emplace_back(i + 1);
    if (IsQuorum(some, one) && IsQuorum(rest, other)) return false;
  }
  return true;
}

// It tries every change from every group that six nodes can form, whatever the zones are said to
// be.
TEST(Layouts, QuorumsOverlapAcrossEveryChange) {
  std::vector<Configuration> open = {kThree};
  std::set<std::pair<std::vector<NodeId>, std::vector<NodeId>>> seen;
  while (!open.empty()) {
    const Configuration now = std::move(open.back());
    open.pop_back();
    for (NodeId node(1); node.value() <= kFewNodes; node = node.Next()) {
      const auto kind = now.Find(node) ? MemberChange::Kind::kRelease : MemberChange::Kind::kAdd;
      for (NodeId other(1); other.value() <= kFewNodes; other = other.Next()) {
        const auto next = AfterChange(now, {kind, {node}, SlotSet::All(), {other}});
        if (!next.ok()) continue;
        ASSERT_EQ(DecodeConfiguration(Encode(*next)).value(), *next);
        ASSERT_TRUE(AllQuorumsOverlap(now, *next) && AllQuorumsOverlap(*next, *next))
            << ToString(now) << ", then " << ToString(*next);
        ASSERT_EQ(next->AllGroups().front().since, next->id) << "it is taken over";
        if (seen.emplace(next->Nodes(), next->HandoverOf("k")).second) open.push_back(*next);
      }
    }
  }
  EXPECT_EQ(seen.size(), 20u + 15 * (1 + 6) + 6) << "of three nodes, of four, and of five";
}

TEST(Layouts, ASingleSlotMoves) {
  Layout layout = ThreeInitialMembers();
  ASSERT_TRUE(layout.Move(Slots{9, 9}, Join(layout, 1)).ok());
  EXPECT_EQ(ToString(Follow(layout, kThree)),
            "configuration 2: 1 2 3 (0-8), 2 3 4 (9), 1 2 3 (10-16383)");
}

TEST(Layouts, AGroupThatHasLostTheFifthMemberOnItsWayGetsOneAgain) {
  const SlotSet half = Slots{0, 8191};
  Layout layout{{{half, Ids({2, 3, 4, 5})}, {~half, Ids({1, 2, 3, 4, 5})}}, {}, {}};
  for (uint32_t id = 1; id <= 6; ++id) layout.zones[NodeId(id)] = "abcdea"[id - 1];
  Layout moved = layout;
  ASSERT_TRUE(layout.Balance(Ids({6})).ok());
  ASSERT_TRUE(moved.Move(half, Ids({6})).ok());
  for (const Layout& one : {layout, moved}) {
    EXPECT_EQ(Holding(one, Ids({2, 3, 4, 5, 6})), half);
    EXPECT_EQ(Holding(one, Ids({1, 2, 3, 4, 5})), ~half);
  }
}

TEST(Layouts, SlotsStayInTheirRegion) {
  Layout layout = ThreeInitialMembers("eu/");
  const Nodes abroad = Join(layout, 3, "us/");
  EXPECT_THAT(Layout(layout).Balance(abroad).message(), HasSubstr("would hold no slots"));
  const SlotSet some = Slots{100, 199};
  ASSERT_TRUE(layout.Move(some, abroad).ok());
  layout.zones[NodeId(7)] = "us/d";
  ASSERT_TRUE(layout.Balance(Ids({7})).ok());
  EXPECT_EQ(Holding(layout, Ids({1, 2, 3})), ~some);
  EXPECT_EQ(Holding(layout, Ids({4, 5, 6, 7})), some);
  EXPECT_EQ(Holding(layout, Ids({7})), some);
}

TEST(Layouts, WhatIsNotPossibleIsRefusedWithItsReason) {
  Layout layout = ThreeInitialMembers();
  Join(layout, 1);
  Layout alone = layout;
  alone.zones[NodeId(4)] = "elsewhere/a";
  EXPECT_THAT(alone.Balance(Ids({4})).message(), HasSubstr("has no slots to share"));
  EXPECT_THAT(Layout(layout).Move(SlotSet::All(), Ids({1, 2, 4})).message(),
              HasSubstr("second target node in zone"));
  layout.leaving = Ids({2});
  EXPECT_THAT(Layout(layout).Balance().message(), HasSubstr("fewer than three"));
  EXPECT_THAT(Layout(layout).Move(SlotSet::All(), Ids({2})).message(),
              HasSubstr("never used again"));
}

TEST(Layouts, ClientsAreToldTheOrderThatNodesUse) {
  const Placement placement(kThree.Nodes(), /*shards=*/2);
  const Configuration moved =
      AfterChange(kThree, {.member = {NodeId(4)}, .slots = Slots{0, 11'000}}).value();
  const std::vector<Placement::SlotRange> ranges = placement.SlotRanges(moved);
  for (int i = 0; i < 5000; ++i) {
    const std::string object = std::to_string(i);
    const auto range = std::ranges::lower_bound(ranges, uint32_t{SlotOfObject(object)}, {},
                                                &Placement::SlotRange::last);
    ASSERT_EQ(range->order, placement.OrderOf(object, moved));
  }
}

INSTANTIATE_TEST_SUITE_P(
    Layouts, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kSamePartnersAlways", "Layouts.EachNodeOfSixSharesAsMuchWithEachOfTheOtherZones"},
        {"kRegionsIgnored", "Layouts.SlotsStayInTheirRegion"},
        {"kNoJointQuorum", "Layouts.AnyZoneMayBeDownAtEveryStepAlsoAfterAMoveWasGivenUp"},
        {"kJointQuorumLeftAtOnce", "Layouts.QuorumsOverlapAcrossEveryChange"},
        {"kMoveEmptiesAZone", "Layouts.AGroupHasAReplicaInEachZoneAtEveryStep"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
