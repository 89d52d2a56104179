#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/store/run/code_points.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {
namespace {

Scenario Short() {
  Scenario scenario;
  scenario.name = "short";
  scenario.faults["crashes"].every = Milliseconds(300);
  scenario.fault_time = Seconds(2);
  scenario.grace = Seconds(1);
  scenario.calm_time = Milliseconds(500);
  return scenario;
}

TEST(Sometimes, ARunCountsTheBranchesItPasses) {
  const RunReport report = RunScenario(Short(), 1);
  ASSERT_FALSE(report.failure.has_value()) << report.failure->what;
  EXPECT_EQ(CountOf(report.sometimes, "FastPathAsOwner") +
                CountOf(report.sometimes, "FastPathAtFirstEntry"),
            report.shards.fast_proposals);
  EXPECT_GT(CountOf(report.sometimes, "TailRewritten"), 0u);
  ASSERT_EQ(std::ranges::count(SometimesPoints(), "StoreFailed", &PointInfo::name), 1);
  EXPECT_EQ(CountOf(report.sometimes, "StoreFailed"), 0u);
}

TEST(Sometimes, NothingIsLeftOverFromTheRunBefore) {
  const Counts alone = RunScenario(Short(), 2).sometimes;
  RunScenario(Short(), 1);
  EXPECT_EQ(RunScenario(Short(), 2).sometimes, alone);
}

TEST(Sometimes, EachPointHasANameOfItsOwn) {
  std::set<std::string_view> names;
  for (const PointInfo& info : SometimesPoints()) {
    EXPECT_TRUE(names.insert(info.name).second) << info.name;
    EXPECT_FALSE(info.what.empty()) << info.name;
  }
}

}  // namespace
}  // namespace paxosstore::sim
