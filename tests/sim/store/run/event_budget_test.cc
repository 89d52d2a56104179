#include <gtest/gtest.h>

#include "sim/store/run/run.h"

namespace paxosstore::sim {
namespace {

Scenario Budgeted() {
  Scenario scenario;
  scenario.event_budget = 9000;
  return scenario;
}

// This is not one of the seeds that keep their whole fault phase.
constexpr uint64_t kLimitedSeed = 1;

TEST(EventBudget, TheFaultPhaseOutlastsListedEvents) {
  Scenario scenario = Budgeted();
  scenario.events.push_back(
      {.at = Instant() + Seconds(5), .kind = faults::kCrash, .node = NodeId(1)});
  EXPECT_EQ(RunScenario(scenario, kLimitedSeed).plan.fault_time, Milliseconds(5500));
}

TEST(EventBudget, ARunStaysNearItsBudgetAndStillHasACalmPhase) {
  const RunReport report = RunScenario(Budgeted(), kLimitedSeed);
  EXPECT_FALSE(report.failure.has_value());
  EXPECT_GT(report.events, 6000u);
  EXPECT_LT(report.events, 12'000u);
  EXPECT_GT(report.plan.calm_time, Duration());
  EXPECT_LT(report.plan.calm_time, Budgeted().calm_time);
}

TEST(EventBudget, AWrittenOutRunKeepsItsShortenedPhases) {
  RunOptions options;
  options.choices = true;
  const RunReport report = RunScenario(Budgeted(), kLimitedSeed, options);
  const RunReport again = RunScenario(WrittenOut(Budgeted(), report), report.seed);
  EXPECT_EQ(again.clients.ok, report.clients.ok);
  EXPECT_EQ(again.ended_at, report.ended_at);
}

}  // namespace
}  // namespace paxosstore::sim
