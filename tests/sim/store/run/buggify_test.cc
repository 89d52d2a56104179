#include <gtest/gtest.h>

#include <set>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/run.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

Scenario ShortRun(Ratio buggify) {
  Scenario scenario;
  scenario.name = "short";
  scenario.buggify = buggify;
  scenario.world.store.segment_bytes = 32 << 10;
  scenario.world.store.syncs_in_flight_max = 2;
  scenario.world.shard->anti_entropy_every = Milliseconds(100);
  scenario.faults["crashes"].every = Milliseconds(700);
  scenario.faults["partitions"].every = Milliseconds(500);
  scenario.workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 4;
  scenario.world.shard->kept_entries = 2;
  scenario.fault_time = Seconds(3);
  scenario.grace = Seconds(1);
  scenario.calm_time = Milliseconds(500);
  return scenario;
}

// Some BUGGIFY points are reached only when several nodes write the same string at once.
Scenario ShortRunWithConflicts() {
  Scenario scenario = ShortRun({1, 1});
  scenario.workload.of_ten = {};
  scenario.workload.tagged_of_ten = 0;
  scenario.workload.clients = 12;
  scenario.workload.think = Milliseconds(5);
  scenario.fault_time = Seconds(1);
  return scenario;
}

TEST(Buggify, EachPointFiresInSomeRunAndBreaksNoPromise) {
  Counts fired;
  for (uint64_t seed = 1; seed <= 52; ++seed) {
    const RunReport report =
        RunScenario(seed <= 48 ? ShortRun({1, 2}) : ShortRunWithConflicts(), seed);
    EXPECT_FALSE(report.failure.has_value())
        << "seed " << seed << ": " << report.failure->oracle << ": " << report.failure->what;
    AddCounts(report.buggify, &fired);
    const auto has_fired = [&](const PointInfo& info) { return CountOf(fired, info.name) > 0; };
    if (!IsNightly() && std::ranges::all_of(BuggifyPoints(), has_fired)) break;
  }
  for (const PointInfo& info : BuggifyPoints()) {
    EXPECT_GT(CountOf(fired, info.name), 0u) << info.name << ": " << info.what;
  }
}

TEST(Buggify, TheSameSeedMakesTheSameChoices) {
  const RunReport first = RunScenario(ShortRun({1, 2}), 3);
  RunScenario(ShortRun({1, 1}), 4);
  const RunReport second = RunScenario(ShortRun({1, 2}), 3);
  EXPECT_EQ(first.buggify, second.buggify);
  EXPECT_EQ(first.trace_hash, second.trace_hash);
}

TEST(Buggify, NothingFiresWhereItIsNotAskedFor) {
  RunScenario(ShortRun({1, 1}), 5);
  const RunReport report = RunScenario(ShortRun({}), 5);
  EXPECT_EQ(report.buggify, Counts{});
  Scenario silent = ShortRun({});
  silent.buggify.reset();
  EXPECT_EQ(RunScenario(silent, 5).trace_hash, report.trace_hash);
}

// What a point does can be told from what the run then passes, or does not pass.
TEST(Buggify, AnOwnerThatAlwaysPreparesNeverGoesFast) {
  uint64_t fired = 0, fast_with = 0, fast_without = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const RunReport with = RunScenario(ShortRun({1, 1}), seed);
    fired += CountOf(with.buggify, "PrepareAnyway");
    fast_with += CountOf(with.sometimes, "FastPathAsOwner");
    fast_without += CountOf(RunScenario(ShortRun({}), seed).sometimes, "FastPathAsOwner");
    if (!IsNightly() && seed >= 4 && fired > 0 && fast_with < fast_without) break;
  }
  EXPECT_GT(fired, 0u);
  EXPECT_LT(fast_with, fast_without);
}

}  // namespace
}  // namespace paxosstore::sim
