#include "sim/lib/campaign/rotation.h"

#include <gtest/gtest.h>
#include <paxsim/campaign.h>

#include <set>
#include <vector>

#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {
namespace {

sim::NamedCase WithWeight(uint32_t weight) {
  sim::Scenario scenario;
  scenario.campaign_weight = weight;
  return sim::CaseOf({"", scenario});
}

// Scenario 4 has the weight 3, and the ten others have none. A round has 40 seeds.
std::vector<sim::NamedCase> OneWeightedOfEleven() {
  std::vector<sim::NamedCase> scenarios(11, WithWeight(0));
  scenarios[4] = WithWeight(3);
  return scenarios;
}

TEST(Rotation, EachScenarioGetsItsShareOfEveryRound) {
  const std::vector<sim::NamedCase> scenarios = OneWeightedOfEleven();
  std::vector<std::set<uint64_t>> ordinals(scenarios.size());
  for (uint64_t seed = 1; seed <= 400; ++seed) {
    const Turn turn = TurnOfSeed(scenarios, seed);
    ordinals[turn.scenario].insert(turn.ordinal);
    if (seed % 40 != 0) continue;
    for (size_t i = 0; i < scenarios.size(); ++i) {
      ASSERT_EQ(ordinals[i].size(), seed / 40 * (i == 4 ? 30 : 1)) << i;
      ASSERT_EQ(*ordinals[i].rbegin() + 1, ordinals[i].size()) << i;
    }
  }
}

TEST(Rotation, LittleMoreThanOneRoundRunsEveryScenarioFromAnyFirstSeed) {
  const std::vector<sim::NamedCase> scenarios = OneWeightedOfEleven();
  const uint64_t seeds = SeedsForAllScenarios(scenarios);
  EXPECT_EQ(seeds, 48u);
  for (uint64_t first = 1; first < 2000; ++first) {
    std::set<size_t> seen;
    for (uint64_t i = 0; i < seeds; ++i) seen.insert(TurnOfSeed(scenarios, first + i).scenario);
    ASSERT_EQ(seen.size(), scenarios.size()) << first;
  }
}

TEST(Rotation, AWeightedScenarioAloneGetsAllSeeds) {
  std::vector<sim::NamedCase> scenarios = {WithWeight(3)};
  for (uint64_t seed = 0; seed < 10; ++seed) EXPECT_EQ(TurnOfSeed(scenarios, seed).scenario, 0u);
}

TEST(Rotation, ShortCampaignsFromRoundFirstSeedsSkipDifferentScenarios) {
  const std::vector<sim::NamedCase> scenarios = OneWeightedOfEleven();
  std::set<size_t> seen;
  for (uint64_t first = 1; first < 40'000'000; first += 1'000'000) {
    for (uint64_t seed = first; seed < first + 8; ++seed) {
      seen.insert(TurnOfSeed(scenarios, seed).scenario);
    }
  }
  EXPECT_EQ(seen.size(), scenarios.size());
}

TEST(Rotation, EachShardGivesTheWeightedScenarioItsShare) {
  const std::vector<sim::NamedCase> scenarios = OneWeightedOfEleven();
  std::vector<int> weighted(4);
  for (uint64_t task = 0; task < 4000; ++task) {
    weighted[ShardOf(task, 4) - 1] += TurnOfSeed(scenarios, task + 1).scenario == 4 ? 1 : 0;
  }
  for (const int runs : weighted) EXPECT_NEAR(runs, 750, 60);
}

}  // namespace
}  // namespace paxosstore::sim
