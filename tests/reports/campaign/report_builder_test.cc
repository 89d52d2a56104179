#include "sim/lib/reports/campaign/report_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "sim/lib/campaign/results_lines.h"
#include "sim/lib/reports/campaign/json.h"
#include "sim/lib/reports/campaign/page.h"
#include "sim/lib/reports/campaign/text.h"
#include "sim/lib/reports/campaign/verdict.h"
#include "sim/store/run/bugs/canary.h"

namespace paxosstore::sim {
namespace {

CampaignHeader SomeHeader(uint32_t shards = 1) {
  CampaignHeader header;
  header.scenarios = {{"s/a.textproto", "1"}, {"s/b.textproto", "2"}};
  header.seeds = 20;
  header.first_seed = 1;
  header.canary_one_in = 100;
  header.shard.count = shards;
  header.catalogue.rare_branches = {{"Never", ""}, {"Twice", ""}};
  header.catalogue.canaries = CanaryCatalogue();
  return header;
}

sim::RunRecord HonestRun(uint64_t seed, const std::string& oracle = "") {
  sim::RunRecord run;
  run.seed = seed;
  run.scenario = seed % 2 == 1 ? "s/a.textproto" : "s/b.textproto";
  run.trace_hash = seed * 1000 + 7;
  run.events = seed;
  run.faults["crash"] = seed;
  run.sometimes = {{"Twice", 2}};
  if (!oracle.empty()) run.failure = sim::Failure{oracle, "entry " + std::to_string(seed), {}};
  return run;
}

sim::RunRecord CanaryRun(uint64_t seed, const CanaryBug& bug, bool found) {
  sim::RunRecord run = HonestRun(seed, found ? "one chosen value" : "");
  run.canary = std::string(bug.name);
  return run;
}

// The bug that is found most often, in thousandths.
CanaryBug SureBug() {
  const std::vector<CanaryBug> bugs = CanaryBugs();
  return *std::max_element(bugs.begin(), bugs.end(), [](const auto& a, const auto& b) {
    return a.expected_permille < b.expected_permille;
  });
}

std::string Digest(const reports::CampaignReport& report) {
  std::string text = std::to_string(report.trace_hash) + " " + std::to_string(report.all.runs) +
                     " " + std::to_string(report.all.events) + " " +
                     std::to_string(report.missing_runs);
  for (const auto& row : report.scenarios) {
    text += " " + row.name + ":" + std::to_string(row.runs) + ":" + std::to_string(row.events) +
            ":" + std::to_string(sim::CountOf(row.faults, "crash"));
  }
  for (const auto& group : report.groups) {
    text += " " + group.signature;
    for (const auto& run : group.runs) text += "," + std::to_string(run.seed);
  }
  for (const auto& row : report.canaries.rows) text += " " + row.bug + std::to_string(row.found);
  return text;
}

TEST(ReportBuilder, TheCasesOfOraclesGoFromAResultsFileIntoAllReports) {
  CampaignHeader header = SomeHeader();
  header.catalogue.oracles = {"blind", "no gap"};
  ReportBuilder builder(std::get<CampaignHeader>(*ParseLine(HeaderLine(header))));
  for (sim::RunRecord run : {HonestRun(1), HonestRun(2), CanaryRun(3, SureBug(), true)}) {
    run.oracles["no gap: tight"] = {run.seed - 1, {{"the node is down", run.seed}}};
    ASSERT_TRUE(builder.Add(std::get<sim::RunRecord>(*ParseLine(RunLine(run)))).ok());
  }
  const reports::CampaignReport report = builder.Finish();
  EXPECT_EQ(report.oracles.at("no gap: tight").runs, 1u);
  EXPECT_THAT(reports::CampaignText(report, {}),
              testing::HasSubstr("1 of 2 oracles judged cases\n  no gap: tight: 1 judged, 3 exempt "
                                 "(most often: the node is down)\n"));
  EXPECT_THAT(reports::CampaignJson(report), testing::HasSubstr("\"the node is down\": 3"));
  for (const char* part : {">blind<", "○ none", ">25 %<", "3: the node is down"})
    EXPECT_THAT(reports::CampaignPage(report), testing::HasSubstr(part));
}

TEST(ReportBuilder, TheOrderOfRunsChangesNothing) {
  std::vector<sim::RunRecord> runs;
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    runs.push_back(HonestRun(seed, seed % 5 == 0   ? "oracle one"
                                   : seed % 4 == 0 ? "oracle two"
                                                   : ""));
  }
  runs.push_back(CanaryRun(13, SureBug(), true));
  std::string first;
  for (int turn = 0; turn < 13; ++turn) {
    std::rotate(runs.begin(), runs.begin() + 5, runs.end());
    ReportBuilder builder(SomeHeader());
    for (const auto& run : runs) ASSERT_TRUE(builder.Add(run).ok());
    builder.AddShard(1, 5);
    const std::string digest = Digest(builder.Finish());
    if (first.empty()) first = digest;
    EXPECT_EQ(digest, first);
  }
  EXPECT_NE(first.find(" oracle two: entry #,4,8,12 oracle one: entry #,5,10"), std::string::npos)
      << first;
}

TEST(ReportBuilder, ARunThatIsToldTwiceCountsOnce) {
  ReportBuilder builder(SomeHeader());
  EXPECT_TRUE(builder.Add(HonestRun(3)).ok());
  EXPECT_TRUE(builder.Add(HonestRun(3)).ok());
  EXPECT_EQ(builder.Finish().all.runs, 1u);
  sim::RunRecord other = HonestRun(3);
  other.trace_hash ^= 1;
  const absl::Status added = builder.Add(other);
  EXPECT_TRUE(absl::IsDataLoss(added));
  EXPECT_NE(added.message().find("seed 3"), std::string::npos);
}

TEST(ReportBuilder, WhatIsNotThereIsCounted) {
  ReportBuilder builder(SomeHeader(4));
  for (uint64_t task = 0; task < 20; ++task) {
    if (!CampaignShard{2, 4}.Holds(task) || task == 9) continue;
    ASSERT_TRUE(builder.Add(HonestRun(task + 1)).ok());
  }
  builder.AddShard(2, 5);
  const reports::CampaignReport report = builder.Finish();
  EXPECT_EQ(report.missing_shards, (std::vector<uint32_t>{1, 3, 4}));
  EXPECT_EQ(report.missing_runs, CampaignShard({2, 4}).Holds(9) ? 1u : 0u);
}

TEST(ReportBuilder, AWhenThatNeverFiresMakesTheCampaignRedOnceThereAreEnoughRuns) {
  const auto report_of = [](uint64_t seeds, uint64_t fires_at) {
    CampaignHeader header = SomeHeader();
    header.seeds = seeds;
    ReportBuilder builder(header);
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      sim::RunRecord run = HonestRun(seed);
      if (seed % 2 == 1) run.conditions["crash n1"] = seed == fires_at;
      EXPECT_TRUE(builder.Add(run).ok());
    }
    builder.AddShard(1, 5);
    return builder.Finish();
  };
  EXPECT_TRUE(report_of(8, 0).green());
  EXPECT_EQ(reports::CaveatsOf(report_of(8, 0)).size(), 1u);
  EXPECT_EQ(reports::Headline(report_of(10, 0)), "events never fired");
  EXPECT_TRUE(report_of(10, 3).green());
  EXPECT_TRUE(reports::CaveatsOf(report_of(10, 3)).empty());
}

TEST(ReportBuilder, CanariesAreNoFailuresOfTheStore) {
  CampaignHeader header = SomeHeader();
  header.seeds = 2;
  ReportBuilder builder(header);
  ASSERT_TRUE(builder.Add(HonestRun(1)).ok());
  ASSERT_TRUE(builder.Add(CanaryRun(2, SureBug(), true)).ok());
  builder.AddShard(1, 5);
  const reports::CampaignReport report = builder.Finish();
  EXPECT_EQ(report.all.runs, 1u);
  EXPECT_TRUE(report.groups.empty());
  EXPECT_EQ(report.canaries.runs, 1u);
  EXPECT_EQ(report.canaries.found, 1u);
  EXPECT_TRUE(report.green());
  EXPECT_EQ(report.sometimes.at(1).count, 2u) << "only honest runs show what is reached";
}

// A pipeline that lost what oracles find would be seen by nothing else.
TEST(ReportBuilder, CanariesThatAreNotFoundMakeTheCampaignRed) {
  const auto report_of = [](int found) {
    CampaignHeader header = SomeHeader();
    header.seeds = 11;
    ReportBuilder builder(header);
    EXPECT_TRUE(builder.Add(HonestRun(11)).ok());
    for (uint64_t seed = 1; seed <= 10; ++seed) {
      EXPECT_TRUE(builder.Add(CanaryRun(seed, SureBug(), static_cast<int>(seed) <= found)).ok());
    }
    builder.AddShard(1, 5);
    return builder.Finish();
  };
  EXPECT_TRUE(report_of(10).green());
  EXPECT_FALSE(report_of(0).green());
  EXPECT_TRUE(report_of(0).canaries.too_few);
  EXPECT_NEAR(report_of(3).canaries.expected,
              static_cast<double>(SureBug().expected_permille) / 100, 1e-9);
}

TEST(ChanceOfAtMost, IsThatOfCountingAllOutcomes) {
  const std::vector<uint64_t> permille = {1000, 500, 250, 10, 0, 900, 333};
  for (uint64_t found = 0; found <= permille.size(); ++found) {
    double sum = 0;
    for (uint32_t outcome = 0; outcome < 1u << permille.size(); ++outcome) {
      if (static_cast<uint64_t>(std::popcount(outcome)) > found) continue;
      double chance = 1;
      for (size_t i = 0; i < permille.size(); ++i) {
        const double hit = static_cast<double>(permille[i]) / 1000;
        chance *= (outcome >> i & 1) != 0 ? hit : 1 - hit;
      }
      sum += chance;
    }
    EXPECT_NEAR(ChanceOfAtMost(found, permille), sum, 1e-12) << found;
  }
  EXPECT_EQ(ChanceOfAtMost(0, {}), 1.0);
}

}  // namespace
}  // namespace paxosstore::sim
