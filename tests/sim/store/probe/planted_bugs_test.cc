// Bugs of recovery and cleaning that only a crash can show, in runs without any crash.
#include <gtest/gtest.h>

#include <string>

#include "sim/store/oracles/probe/damage_probe.h"
#include "sim/store/oracles/probe/power_cut_probe.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

Scenario Uneventful() {
  Scenario scenario;
  scenario.name = "uneventful";
  scenario.world.store.segment_bytes = 8 << 10;
  scenario.world.store.spare_segments = 1;
  scenario.world.store.syncs_in_flight_max = 3;
  scenario.world.store.garbage_percent_max = 20;
  scenario.world.disk.sync_latency.jitter = Milliseconds(1);
  scenario.workload.clients = 8;
  scenario.workload.objects = 60;
  scenario.workload.think = Milliseconds(4);
  scenario.fault_time = Seconds(1);
  scenario.grace = Milliseconds(100);
  scenario.calm_time = Milliseconds(100);
  scenario.probe = {40, 24};
  return scenario;
}

struct ProbedBug {
  PlantedBug bug;
  const char* oracle;  // that fails first
};

class ProbedBugs : public testing::TestWithParam<ProbedBug> {
 protected:
  ~ProbedBugs() override { ActivatePlantedBug(PlantedBug::kNone); }
};

TEST_P(ProbedBugs, AreFoundWithoutACrash) {
  ASSERT_TRUE(PlantedBugsAreCompiledIn());
  ActivatePlantedBug(GetParam().bug);
  constexpr uint64_t kSeeds = 8;
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const RunReport report = RunScenario(Uneventful(), seed);
    if (!report.failure.has_value()) continue;
    EXPECT_EQ(report.failure->oracle, GetParam().oracle) << report.failure->what;
    RecordProperty("seed", static_cast<int>(seed));
    return;
  }
  FAIL() << "not found in " << kSeeds << " seeds";
}

INSTANTIATE_TEST_SUITE_P(All, ProbedBugs,
                         testing::Values(ProbedBug{BugNamed("kTornTailAccepted"), kPowerCutName},
                                         ProbedBug{BugNamed("kSlotReusedAtOnce"), kPowerCutName},
                                         ProbedBug{BugNamed("kNameNotSynced"), kPowerCutName},
                                         // An assertion is quicker.
                                         ProbedBug{BugNamed("kStaleGroupAccepted"), "check"},
                                         ProbedBug{BugNamed("kGroupAttestsItself"), "check"},
                                         ProbedBug{BugNamed("kCleanerFreesEarly"), "check"}),
                         [](const auto& c) { return std::string(InfoOf(c.param.bug).name); });

TEST(ProbedBugs, NoneIsFoundWhereThereIsNone) {
  for (uint64_t seed = 1; seed <= ShortOrNightly(1, 3); ++seed) {
    const RunReport report = RunScenario(Uneventful(), seed);
    EXPECT_FALSE(report.failure.has_value()) << report.failure->what;
    EXPECT_GT(report.probed_images, 100u);
  }
}

TEST(ProbedBugs, ThoseOfEnginesAndOfDamageAreFoundWithoutAFault) {
  Scenario scenario = Uneventful();
  scenario.workload.objects = 6;
  scenario.workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 10;
  scenario.fault_time = Milliseconds(400);
  scenario.probe = {.engines_one_in = 1, .damage_one_in = 20};
  for (const ProbedBug& planted : {ProbedBug{BugNamed("kLsmBlockNotCompared"), kDamageNoticedName},
                                   ProbedBug{BugNamed("kLogEndNotMissed"), kDamageNoticedName},
                                   ProbedBug{BugNamed("kLsmNamesNotSynced"), kPowerCutName}}) {
    ActivatePlantedBug(planted.bug);
    bool found = false;
    for (uint64_t seed = 1; seed <= 16 && !found; ++seed) {
      const RunReport report = RunScenario(scenario, seed);
      found = report.failure.has_value() && report.failure->oracle == planted.oracle;
    }
    ActivatePlantedBug(PlantedBug::kNone);
    EXPECT_TRUE(found) << InfoOf(planted.bug).name;
  }
  const RunReport clean = RunScenario(scenario, 1);
  EXPECT_FALSE(clean.failure.has_value()) << clean.failure->what;
}

TEST(ProbedRuns, HaveTheTraceOfTheUnprobed) {
  Scenario probed = Uneventful();
  probed.buggify = Ratio{1, 1};  // rare choices of the probed code are none of the run's
  probed.probe.engines_one_in = 10;
  probed.probe.damage_one_in = 1000;
  Scenario unprobed = probed;
  unprobed.probe = {};
  const RunReport with = RunScenario(probed, 1);
  const RunReport without = RunScenario(unprobed, 1);
  EXPECT_EQ(with.trace_hash, without.trace_hash);
  EXPECT_EQ(with.sometimes, without.sometimes);
  EXPECT_EQ(with.buggify, without.buggify);
  EXPECT_GT(with.probed_images, 100u);
}

}  // namespace
}  // namespace paxosstore::sim
