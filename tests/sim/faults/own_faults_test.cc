// Tests the kinds of faults, the milestones and the families that a program defines.
#include <gtest/gtest.h>
#include <paxsim/injector.h>
#include <paxsim/planner.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/machines/ticker.h"

namespace paxsim {
namespace {

constexpr FaultKind kDropCache("drop cache");
constexpr FaultKind kHoldLock("hold lock", FaultKind::kEndsItself);
constexpr FaultRate kOften{Milliseconds(200)};

FaultPlan PlanOf(const FaultFamily& family) {
  FaultPlan plan = DrawFamilies(1, {&family, 1}, {}, {Instant{}, Instant{} + Seconds(10), 3, {}});
  SortPlan(plan);
  return plan;
}

TEST(OwnFaults, TheHandlerGetsEachFaultOfItsKindAtItsTime) {
  const FaultPlan plan = PlanOf(FaultsOfKind(kDropCache, kOften));
  ASSERT_GT(plan.size(), 10u);
  Tickers cluster;
  Injector injector(&cluster, plan);
  std::vector<std::string> handled, planned;
  injector.Handle(kDropCache, [&](const Fault& fault) {
    EXPECT_EQ(cluster.now(), fault.at);
    handled.push_back(ToString(fault));
  });
  cluster.RunFor(Seconds(10));
  for (const Fault& fault : plan) {
    EXPECT_EQ(fault.lasts, Duration{});
    planned.push_back(ToString(fault));
  }
  EXPECT_EQ(handled, planned);
  EXPECT_EQ(injector.counts(), (Counts{{"drop cache", plan.size()}}));
}

TEST(OwnFaults, AKindThatEndsItselfGetsALengthFromTheRate) {
  const FaultPlan plan = PlanOf(FaultsOfKind(kHoldLock, kOften));
  ASSERT_FALSE(plan.empty());
  for (const Fault& fault : plan) {
    EXPECT_GE(fault.lasts, kOften.length_min);
    EXPECT_LE(fault.lasts, kOften.length_max);
  }
}

TEST(OwnFaults, AHandlerReplacesTheEffectOfABuiltInKind) {
  Tickers cluster;
  cluster.StartAll();
  Injector injector(&cluster, {});
  injector.Handle(faults::kCrash, [&](const Fault& fault) { cluster.Pause(fault.node); });
  injector.Inject({.kind = faults::kCrash, .node = NodeId(2)});
  EXPECT_TRUE(cluster.running(NodeId(2)));
  EXPECT_TRUE(cluster.paused(NodeId(2)));
}

TEST(OwnFaults, ANodeCrashesRightAfterItsOwnMilestoneAndRestarts) {
  const FaultPlan plan = PlanOf(CrashesAt(kTicks, kOften, 8));
  ASSERT_GT(plan.size(), 10u);
  for (Fault fault : plan) {
    ASSERT_GE(fault.when.times, 1u);
    ASSERT_LE(fault.when.times, 8u);
    fault.at = Instant{};
    Tickers cluster;
    cluster.StartAll();
    const Injector injector(&cluster, {fault});
    ASSERT_TRUE(cluster.RunUntil([&] { return !cluster.running(fault.node); }, Seconds(1)));
    const Instant crashed = cluster.now();
    EXPECT_EQ(crashed, Instant{} + Milliseconds(10 * int64_t{fault.when.times}));
    cluster.RunFor(Seconds(2));
    EXPECT_EQ(cluster[fault.node].power_cuts, 1);
    EXPECT_EQ(cluster[fault.node].started_at.back(), crashed + fault.lasts);
  }
}

TEST(OwnFaults, TheMilestonesOfAClientTriggerNothing) {
  Tickers cluster;
  cluster.Start(NodeId(4));
  const Injector injector(&cluster, {{.kind = faults::kCrash, .when = {.milestone = kTicks}}});
  cluster.RunFor(Seconds(1));
  EXPECT_EQ(injector.NeverFired().size(), 1u);
}

TEST(Swarm, EachFamilyIsOffOrAtAHalfToFourTimesItsRate) {
  std::set<int64_t> millis;
  std::set<int64_t> sizes;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    const std::vector<FaultFamily> swarm =
        DrawSwarmOf({Crashes(kOften), Pauses(kOften), FaultsOfKind(kDropCache, kOften)}, seed);
    ASSERT_EQ(swarm.size(), 3u);
    for (const FaultFamily& family : swarm) millis.insert(family.rate.every.ns / 1'000'000);
    sizes.insert(std::ranges::count_if(swarm, &FaultRate::on, &FaultFamily::rate));
    // The draws for one family do not depend on the others.
    EXPECT_EQ(DrawSwarmOf({Pauses(kOften)}, seed).at(0).rate.every, swarm[1].rate.every);
  }
  EXPECT_EQ(millis, (std::set<int64_t>{0, 50, 100, 200, 400}));
  EXPECT_EQ(sizes, (std::set<int64_t>{0, 1, 2, 3}));
}

}  // namespace
}  // namespace paxsim
