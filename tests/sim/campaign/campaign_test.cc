#include <gtest/gtest.h>
#include <paxsim/campaign.h>

#include <map>

#include "sim/store/run/bugs/canary.h"
#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {
namespace {

sim::Scenario SmallScenario() {
  sim::Scenario scenario;
  scenario.name = "small";
  scenario.world.store.segment_bytes = 64 << 10;
  scenario.faults["partitions"].every = Milliseconds(500);
  scenario.fault_time = Seconds(1);
  scenario.grace = Seconds(1);
  return scenario;
}

CampaignPlan SmallPlan(uint32_t jobs, const sim::Scenario& first = SmallScenario()) {
  sim::Scenario other = SmallScenario();
  other.name = "other";
  other.workload.clients = 2;
  CampaignPlan plan;
  plan.scenarios = {sim::CaseOf({"small.textproto", first}),
                    sim::CaseOf({"other.textproto", other})};
  plan.seeds = 6;
  plan.first_seed = 11;
  plan.jobs = jobs;
  return plan;
}

using Runs = std::map<uint64_t, sim::RunRecord>;  // by seed

Runs RunAll(const CampaignPlan& plan) {
  Runs runs;
  CampaignEvents events;
  events.ended = [&](const sim::RunRecord& run) { runs[run.seed] = run; };
  events.tick = [] {};
  events.stop = [] { return false; };
  EXPECT_TRUE(RunCampaign(plan, events));
  return runs;
}

std::map<uint64_t, uint64_t> HashesOf(const Runs& runs) {
  std::map<uint64_t, uint64_t> hashes;
  for (const auto& [seed, run] : runs) hashes[seed] = run.trace_hash;
  return hashes;
}

TEST(Campaign, TheNumberOfJobsChangesNoResult) {
  const Runs one = RunAll(SmallPlan(1));
  const Runs three = RunAll(SmallPlan(3));
  EXPECT_EQ(one.size(), 6u);
  EXPECT_EQ(HashesOf(one), HashesOf(three));
  for (const auto& [seed, run] : one) {
    EXPECT_GT(run.events, 0u);
    EXPECT_EQ(run.events, three.at(seed).events);
    EXPECT_EQ(run.answered, three.at(seed).answered);
  }
}

TEST(Campaign, TheFirstSeedDoesNotChangeTheScenarioOfASeed) {
  const Runs runs = RunAll(SmallPlan(2));
  EXPECT_EQ(runs.begin()->first, 11u);
  EXPECT_EQ(runs.rbegin()->first, 16u);
  EXPECT_NE(runs.at(11).scenario, runs.at(12).scenario);
  CampaignPlan later = SmallPlan(2);
  later.first_seed = 12;
  later.seeds = 5;
  for (const auto& [seed, run] : RunAll(later)) EXPECT_EQ(run.scenario, runs.at(seed).scenario);
}

TEST(Campaign, ShardsTogetherAreTheWhole) {
  Runs together;
  for (uint32_t index = 1; index <= 4; ++index) {
    CampaignPlan plan = SmallPlan(1);
    plan.shard = {index, 4};
    const Runs part = RunAll(plan);
    EXPECT_EQ(part.size(), RunsOfShard(plan));
    together.insert(part.begin(), part.end());
  }
  EXPECT_EQ(HashesOf(together), HashesOf(RunAll(SmallPlan(2))));
}

TEST(Campaign, WhatIsDoneIsNotDoneAgain) {
  CampaignPlan plan = SmallPlan(2);
  plan.done = {11, 13, 16};
  const Runs rest = RunAll(plan);
  ASSERT_EQ(rest.size(), 3u);
  EXPECT_TRUE(rest.contains(12) && rest.contains(14) && rest.contains(15));
  EXPECT_EQ(rest.at(14).trace_hash, RunAll(SmallPlan(1)).at(14).trace_hash);
}

TEST(Campaign, TheTimeThatIsUsedUpIsNotGivenAgain) {
  CampaignPlan plan = SmallPlan(2);
  plan.budget = std::chrono::minutes(10);
  plan.elapsed = std::chrono::minutes(10);
  EXPECT_TRUE(RunAll(plan).empty());
}

TEST(Campaign, AFailureIsReportedWithItsSeed) {
  sim::Scenario hopeless = SmallScenario();
  // Clients too far away for their patience: no operation succeeds, whatever the store does.
  hopeless.workload.latency.base = Seconds(60);
  hopeless.workload.attempt_timeout = Microseconds(1);
  CampaignPlan plan = SmallPlan(2, hopeless);
  plan.scenarios.pop_back();
  plan.run_flags = {"--buggify", "0"};
  const Runs runs = RunAll(plan);
  ASSERT_EQ(runs.size(), 6u);
  for (const auto& [seed, run] : runs) {
    ASSERT_TRUE(run.failure.has_value());
    EXPECT_EQ(run.failure->oracle, "progress after healing");
    EXPECT_EQ(run.replay,
              "paxsim run small.textproto --seed " + std::to_string(seed) + " --buggify 0");
  }
}

TEST(Campaign, ACanaryThatIsNotFoundIsNoFailure) {
  CampaignPlan plan = SmallPlan(1);
  plan.seeds = 1;
  plan.canary_of = [&plan](uint64_t) { return CanaryPlan{"Harmless", plan.scenarios[0], {}}; };
  const Runs runs = RunAll(plan);
  ASSERT_EQ(runs.size(), 1u);
  const sim::RunRecord& run = runs.begin()->second;
  EXPECT_EQ(run.canary, "Harmless");
  EXPECT_FALSE(run.failure.has_value());
}

TEST(Campaign, CanariesTakeOnlySeedsOfTheWeightedScenario) {
  sim::Scenario weighted = SmallScenario();
  weighted.campaign_weight = 1;
  CampaignPlan plan = SmallPlan(1, weighted);
  plan.seeds = 2;
  plan.canary_of = [&plan](uint64_t) { return CanaryPlan{"Harmless", plan.scenarios[0], {}}; };
  std::map<std::string, std::string> canaries;
  for (const auto& [seed, run] : RunAll(plan)) canaries[run.scenario] = run.canary;
  EXPECT_EQ(canaries,
            (decltype(canaries){{"small.textproto", "Harmless"}, {"other.textproto", ""}}));
}

TEST(Campaign, EachScenarioRepeatsItsShareOfSeeds) {
  sim::Scenario weighted = SmallScenario();
  weighted.campaign_weight = 4;
  CampaignPlan plan = SmallPlan(1, weighted);
  plan.rerun_one_in = 5;
  std::map<std::string, int> reruns;
  for (uint64_t seed = 1; seed <= 250; ++seed) {
    reruns[ScenarioOfSeed(plan, seed).path] += IsRerunSeed(plan, seed) ? 1 : 0;
  }
  EXPECT_EQ(reruns["small.textproto"], 40);
  EXPECT_EQ(reruns["other.textproto"], 10);
}

}  // namespace
}  // namespace paxosstore::sim
