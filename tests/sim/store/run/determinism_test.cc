#include <gtest/gtest.h>

#include <algorithm>

#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {
namespace {

Scenario AllFaults() {
  Scenario scenario;
  scenario.name = "all faults";
  scenario.world.store.segment_bytes = 64 << 10;
  scenario.faults["crashes"].every = Seconds(1);
  scenario.faults["pauses"].every = Seconds(2);
  scenario.faults["partitions"].every = Seconds(1);
  scenario.faults["bad_links"].every = Seconds(2);
  scenario.faults["clocks"].every = Seconds(2);
  scenario.faults["disk_stalls"].every = Seconds(2);
  scenario.faults["slow_disks"].every = Seconds(2);
  scenario.faults["sync_errors"].every = Seconds(2);
  scenario.fault_time = Seconds(3);
  scenario.swarm = true;
  return scenario;
}

Scenario AllBearableFaults() {
  Scenario scenario = AllFaults();
  for (const FaultFamilyRow& family : FaultFamilyRows()) {
    const bool is_bearable =
        family.effect == FaultEffect::kTransient || family.effect == FaultEffect::kDamage;
    FaultRate& rate = scenario.faults[family.field];
    if (is_bearable && family.only != Level::kNodes && !rate.on()) rate.every = Seconds(2);
  }
  scenario.swarm = false;
  scenario.storage_damage = true;
  Fault exchange;  // is never drawn: only a scenario knows when
  exchange.at = Instant{} + Seconds(2);
  exchange.kind = faults::kExchangeBuild;
  exchange.node = NodeId(1);
  scenario.events = {exchange};
  return scenario;
}

TEST(Determinism, TheSameSeedGivesTheSameTrace) {
  const RunReport once = RunScenario(AllFaults(), 3);
  const RunReport again = RunScenario(AllFaults(), 3);
  EXPECT_EQ(once.trace_hash, again.trace_hash);
  EXPECT_EQ(once.events, again.events);
  EXPECT_EQ(once.entries_chosen, again.entries_chosen);
}

TEST(Determinism, AnotherSeedGivesAnotherTrace) {
  EXPECT_NE(RunScenario(AllFaults(), 3).trace_hash, RunScenario(AllFaults(), 4).trace_hash);
}

TEST(Determinism, WhatRanBeforeInTheProcessChangesNothing) {
  const RunReport alone = RunScenario(AllFaults(), 5);
  RunScenario(AllFaults(), 6);
  EXPECT_EQ(RunScenario(AllFaults(), 5).trace_hash, alone.trace_hash);
}

TEST(Determinism, TracingAndRecordingChangeNothing) {
  RunOptions options;
  options.record = true;
  size_t lines = 0;
  options.trace = [&lines](const std::string&) { ++lines; };
  const RunReport watched = RunScenario(AllFaults(), 7, options);
  EXPECT_EQ(watched.trace_hash, RunScenario(AllFaults(), 7).trace_hash);
  EXPECT_GT(lines, 1000u);
  EXPECT_FALSE(watched.trace_log.empty());
}

TEST(Determinism, TheFirstDifferenceOfTwoSeedsIsNamed) {
  RunOptions options;
  options.record = true;
  const RunReport one = RunScenario(AllFaults(), 8, options);
  const RunReport two = RunScenario(AllFaults(), 9, options);
  const auto difference = FirstDifference(
      one.trace_log, two.trace_log, [](ActorId actor) { return ActorName(AllFaults(), 8, actor); });
  ASSERT_TRUE(difference.has_value());
  EXPECT_FALSE(difference->empty());
}

TEST(Run, StopsAtTheTimeItIsTold) {
  RunOptions options;
  options.until = Instant{} + Seconds(1);
  EXPECT_EQ(RunScenario(AllFaults(), 3, options).ended_at, *options.until);
}

TEST(Run, EveryFaultFamilyOccursSomewhere) {
  Counts sum;
  Scenario growing = AllFaults();
  growing.swarm = false;
  growing.world.nodes = 5;
  growing.world.initial_members = 3;
  growing.world.store.repair = true;
  growing.faults["member_changes"].every = Milliseconds(300);
  Scenario moving = growing;
  moving.world.parts = 2;
  growing.faults["arbitrary_changes"].every = Seconds(1);
  for (uint64_t seed = 0; seed <= 13; ++seed) {
    const RunReport report = RunScenario(seed == 0    ? growing
                                         : seed == 13 ? moving
                                                      : AllBearableFaults(),
                                         seed);
    EXPECT_FALSE(report.failure.has_value()) << seed << ": " << report.failure->what;
    AddCounts(report.fault_events, &sum);
  }
  for (const FaultKind kind : StoreFaultKinds()) {
    EXPECT_EQ(CountOf(sum, kind.name()) > 0, !ExceedsPromise(kind) && !NeedsWholeNodes(kind))
        << ToString(kind);
  }
}

// Half of the syncs of a majority lie: somebody forgets, an oracle notices, and the run passes only
// because its scenario says that this may happen.
TEST(Run, AFailureIsAllowedOnlyWhereTheScenarioSaysSo) {
  Scenario scenario;
  scenario.fault_time = Seconds(3);
  scenario.faults["crashes"].every = Milliseconds(300);
  scenario.faults["lying_syncs"].every = Milliseconds(100);
  scenario.faults.damage_anywhere = {1, 1};
  const RunReport strict = RunScenario(scenario, 1);
  ASSERT_TRUE(strict.failure.has_value());
  scenario.may_fail = {"another oracle"};
  EXPECT_TRUE(RunScenario(scenario, 1).failure.has_value());
  scenario.may_fail.push_back(strict.failure->oracle);
  const RunReport tolerant = RunScenario(scenario, 1);
  EXPECT_FALSE(tolerant.failure.has_value());
  ASSERT_TRUE(tolerant.allowed_failure.has_value());
  EXPECT_EQ(tolerant.allowed_failure->what, strict.failure->what);
}

TEST(Run, DamageToAMajorityCostsProgressNothingElse) {
  Scenario scenario;
  scenario.fault_time = Seconds(2);
  scenario.faults["crashes"].every = Milliseconds(300);
  scenario.faults["bit_rot"].every = Milliseconds(100);
  scenario.faults.damage_anywhere = {1, 1};
  const RunReport report = RunScenario(scenario, 1);
  EXPECT_FALSE(report.failure.has_value()) << report.failure->what;
  EXPECT_EQ(report.damaged_nodes, 3u);
  EXPECT_GT(report.refusals, 0u);
}

TEST(Swarm, SeedsDifferInClusterWorkloadAndFaults) {
  bool three = false, five = false, crashes = false, none = false;
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    const Scenario drawn = DrawSwarm(AllFaults(), seed);
    (drawn.world.nodes == 3 ? three : five) = true;
    (drawn.faults["crashes"].on() ? crashes : none) = true;
  }
  EXPECT_TRUE(three && five && crashes && none);
}

TEST(Swarm, WhatWasDrawnRunsAsTheSwarmAndDrawsNoMore) {
  const Scenario drawn = DrawSwarm(AllFaults(), 5);
  EXPECT_FALSE(drawn.swarm);
  EXPECT_EQ(RunScenario(drawn, 5).trace_hash, RunScenario(AllFaults(), 5).trace_hash);
}

TEST(Swarm, AScenarioThatIsNoneStaysAsItIs) {
  Scenario scenario = AllFaults();
  scenario.swarm = false;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    EXPECT_EQ(DrawSwarm(scenario, seed).world.nodes, scenario.world.nodes);
  }
}

}  // namespace
}  // namespace paxosstore::sim
