#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/faults/store_planner.h"

namespace paxosstore::sim {
namespace {

constexpr PlanFrame kFrame{Instant{0}, Instant{Seconds(10).ns}, 3, {}};

FaultSpec AllFamilies() {
  FaultSpec spec;
  spec["crashes"].every = spec["pauses"].every = spec["partitions"].every =
      spec["bad_links"].every = spec["clocks"].every = spec["disk_stalls"].every =
          spec["slow_disks"].every = spec["sync_errors"].every = Milliseconds(300);
  return spec;
}

FaultPlan OfKind(const FaultPlan& plan, FaultKind kind) {
  FaultPlan found;
  std::copy_if(plan.begin(), plan.end(), std::back_inserter(found),
               [kind](const Fault& fault) { return fault.kind == kind; });
  return found;
}

std::string Text(const FaultPlan& plan) {
  std::string text;
  for (const Fault& fault : plan) text += ToString(fault) + "\n";
  return text;
}

TEST(Planner, TheSameSeedDrawsTheSamePlan) {
  EXPECT_EQ(Text(DrawPlan(1, AllFamilies(), kFrame)), Text(DrawPlan(1, AllFamilies(), kFrame)));
  EXPECT_NE(Text(DrawPlan(1, AllFamilies(), kFrame)), Text(DrawPlan(2, AllFamilies(), kFrame)));
}

TEST(Planner, NoFamilyNoFault) { EXPECT_TRUE(DrawPlan(1, {}, kFrame).empty()); }

TEST(Planner, SwitchingAFamilyOffMovesNoDrawOfAnother) {
  FaultSpec fewer = AllFamilies();
  fewer["crashes"].every = {};
  const FaultPlan all = DrawPlan(1, AllFamilies(), kFrame);
  const FaultPlan some = DrawPlan(1, fewer, kFrame);
  EXPECT_FALSE(OfKind(all, faults::kCrash).empty());
  EXPECT_TRUE(OfKind(some, faults::kCrash).empty());
  for (const FaultKind kind : {faults::kPause, faults::kPartition, faults::kLinks, faults::kDrift,
                               faults::kStallDisk, faults::kSlowDisk}) {
    EXPECT_FALSE(OfKind(all, kind).empty());
    EXPECT_EQ(Text(OfKind(all, kind)), Text(OfKind(some, kind)));
  }
}

TEST(Planner, PlansAreInOrderOfTimeAndFaultsBeginInsideTheFrame) {
  const FaultPlan plan = DrawPlan(5, AllFamilies(), kFrame);
  EXPECT_TRUE(std::is_sorted(plan.begin(), plan.end(),
                             [](const Fault& a, const Fault& b) { return a.at < b.at; }));
  for (const Fault& fault : OfKind(plan, faults::kPause)) {
    EXPECT_GE(fault.at, kFrame.begin);
    EXPECT_LT(fault.at, kFrame.end);
  }
}

// Every family that has a rate, alone: what it plans is in its window and hits its nodes.
TEST(Planner, AFamilyKeepsToItsWindowAndItsNodes) {
  FaultSpec spec;
  for (const char* family : {"crashes",     "pauses",
                             "disk_stalls", "slow_disks",
                             "sync_errors", "bandwidth",
                             "slow_links",  "connection_resets",
                             "read_errors", "misreads",
                             "full_disks",  "bit_rot",
                             "lost_writes", "misdirected_writes",
                             "lost_tails",  "lying_syncs",
                             "rollbacks",   "wipes",
                             "lost_files",  "zone_outages"}) {
    spec = {};
    spec[family] = {Milliseconds(100), Milliseconds(1), Milliseconds(2),
                    Seconds(2),        Seconds(4),      0b101};
    const FaultPlan plan = DrawPlan(1, spec, kFrame);
    EXPECT_GT(plan.size(), 5u);
    for (const Fault& fault : plan) {
      EXPECT_GE(fault.at, Instant{} + Seconds(2)) << ToString(fault);
      EXPECT_LT(fault.at, Instant{} + Seconds(5)) << ToString(fault);
      EXPECT_NE(fault.node, NodeId(2)) << ToString(fault);
    }
  }
}

TEST(Planner, DamageStaysWithinAMinorityUnlessItMayBeAnywhere) {
  const PlanFrame frame{Instant{0}, Instant{Seconds(10).ns}, 5, {}};
  FaultSpec spec;
  spec["bit_rot"].every = spec["lost_writes"].every = spec["misdirected_writes"].every =
      Milliseconds(300);
  for (const bool anywhere : {false, true}) {
    spec.damage_anywhere = anywhere ? Ratio{1, 1} : Ratio{};
    size_t most = 0;
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      std::set<NodeId> faulty;
      for (const Fault& fault : DrawPlan(seed, spec, frame)) faulty.insert(fault.node);
      most = std::max(most, faulty.size());
    }
    EXPECT_EQ(most, anywhere ? 5u : 2u);
  }
}

TEST(Planner, WhatExceedsThePromiseIsDamageAndBeginsSomething) {
  for (const FaultKind kind : StoreFaultKinds()) {
    EXPECT_FALSE(ToString(kind).empty());
    EXPECT_TRUE(!ExceedsPromise(kind) || (DamagesStorage(kind) && Injects(kind))) << ToString(kind);
  }
  EXPECT_TRUE(ExceedsPromise(faults::kLyingSync));
  EXPECT_FALSE(ExceedsPromise(faults::kBitRot));
  EXPECT_FALSE(DamagesStorage(faults::kReadErrors));
}

TEST(Planner, EveryPauseHasItsEnd) {
  const FaultPlan plan = DrawPlan(3, AllFamilies(), kFrame);
  EXPECT_EQ(OfKind(plan, faults::kPause).size(), OfKind(plan, faults::kResume).size());
}

TEST(Planner, RatesAreKept) {
  const size_t often = OfKind(DrawPlan(1, AllFamilies(), kFrame), faults::kPause).size();
  EXPECT_GT(often, 15u);  // about 33
  EXPECT_LT(often, 66u);
}

TEST(Planner, NoPartitionPutsAllNodesOnOneSide) {
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    for (const Fault& fault : OfKind(DrawPlan(seed, AllFamilies(), kFrame), faults::kPartition)) {
      EXPECT_GT(fault.nodes, 0u);
      EXPECT_LT(fault.nodes, 7u);
    }
  }
}

TEST(Planner, DoubleLossesHitOnlyAsManyNodesAsTheFrameAllows) {
  FaultSpec spec;
  spec["double_losses"].every = Milliseconds(500);
  spec.damage_anywhere = {};
  const auto count_victims = [&](uint32_t nodes, bool majority_may_be_lost) {
    PlanFrame frame = kFrame;
    frame.nodes = nodes;
    const ClusterTraits cluster{.majority_may_be_lost = majority_may_be_lost};
    std::set<NodeId> faulty;
    for (const Fault& fault : DrawPlan(1, spec, frame, cluster)) faulty.insert(fault.node);
    return faulty.size();
  };
  EXPECT_EQ(count_victims(3, false), 1u);
  EXPECT_EQ(count_victims(3, true), 2u);
  EXPECT_EQ(count_victims(5, false), 2u);
  EXPECT_EQ(count_victims(5, true), 3u);
}

}  // namespace
}  // namespace paxosstore::sim
