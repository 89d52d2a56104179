#include "sim/store/run/event_budget.h"

#include <gtest/gtest.h>

#include "sim/store/run/run.h"

namespace paxosstore::sim {
namespace {

Scenario Budgeted() {
  Scenario scenario;
  scenario.event_budget = 9000;
  return scenario;
}

bool IsLimited(uint64_t seed) {
  return EventBudget(Budgeted(), seed).EndsFaults(Instant() + Seconds(1), 6000);
}

uint64_t LimitedSeed() {
  uint64_t seed = 1;
  while (!IsLimited(seed)) ++seed;
  return seed;
}

TEST(EventBudget, OneSeedInTenKeepsItsWholeFaultPhase) {
  int unlimited = 0;
  for (uint64_t seed = 1; seed <= 1000; ++seed) unlimited += IsLimited(seed) ? 0 : 1;
  EXPECT_NEAR(unlimited, 100, 30);
}

TEST(EventBudget, TheFaultPhaseOutlastsListedEvents) {
  Scenario scenario = Budgeted();
  scenario.events.push_back({.at = Instant() + Seconds(5), .kind = faults::kCrash});
  const EventBudget budget(scenario, LimitedSeed());
  EXPECT_FALSE(budget.EndsFaults(Instant() + Seconds(5), 1'000'000));
  EXPECT_TRUE(budget.EndsFaults(Instant() + Seconds(6), 1'000'000));
}

TEST(EventBudget, ARunStaysNearItsBudgetAndStillHasACalmPhase) {
  RunOptions options;
  options.tape = true;
  const RunReport report = RunScenario(Budgeted(), LimitedSeed(), options);
  EXPECT_FALSE(report.failure.has_value());
  EXPECT_GT(report.events, 6000u);
  EXPECT_LT(report.events, 12'000u);
  EXPECT_GT(report.tape->calm_time, Duration());
  EXPECT_LT(report.tape->calm_time, Budgeted().calm_time);
}

TEST(EventBudget, AWrittenOutRunKeepsItsShortenedPhases) {
  RunOptions options;
  options.tape = true;
  const RunReport report = RunScenario(Budgeted(), LimitedSeed(), options);
  const RunReport again = RunScenario(WrittenOut(Budgeted(), report), report.seed);
  EXPECT_EQ(again.clients.ok, report.clients.ok);
  EXPECT_EQ(again.ended_at, report.ended_at);
}

}  // namespace
}  // namespace paxosstore::sim
