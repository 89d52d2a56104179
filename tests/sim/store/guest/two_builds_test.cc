// What changes on the wire or on disk without a new number is right as long as all nodes are of one
// build. A rolling upgrade has to find it.
#include <gtest/gtest.h>

#include <cstdio>
#include <string>

#include "core/replica/context/shard_options.h"
#include "scenarios/loader.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run.h"
#include "sim/store/shards/guest/guests.h"
#include "tests/nightly/nightly.h"
#include "tests/sim/store/world/scripted_world.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kSeedsMax = 100;

class TwoBuildsTest : public testing::TestWithParam<PlantedBug> {
 protected:
  void SetUp() override {
    const absl::StatusOr<Scenario> loaded =
        scenarios::LoadScenario("scenarios/upgrades/rolling_upgrade.textproto");
    ASSERT_TRUE(loaded.ok()) << loaded.status();
    scenario_ = *loaded;
    for (uint32_t node = 1; node <= 3; ++node) {
      const absl::Status set = guests_.Set(NodeId(node), PAXSIM_GUEST);
      ASSERT_TRUE(set.ok()) << set;
    }
    ActivatePlantedBug(GetParam());
  }
  void TearDown() override { ActivatePlantedBug(PlantedBug::kNone); }

  RunReport RunWith(uint64_t seed, Guests* guests) const {
    RunOptions options;
    options.guests = guests;
    return RunScenario(scenario_, seed, options);
  }

  Scenario scenario_;
  Guests guests_;
};

TEST_P(TwoBuildsTest, AreFoundByARollingUpgradeAndByNothingElse) {
  if (!IsNightly() && GetParam() != BugNamed("kBallotFieldsSwapped") &&
      GetParam() != BugNamed("kRecordFieldsSwapped"))
    GTEST_SKIP() << "nightly";
  // This bug also truncates the round of a unanimous ballot, which shows within one build.
  if (GetParam() == BugNamed("kBallotFieldsSwapped"))
    scenario_.world.shard->unanimous_writes = false;
  const RunReport alike = RunWith(1, nullptr);
  // The oracles compute the first owner themselves, so they may notice that bug in one build too.
  if (GetParam() != BugNamed("kOwnerDerivedAnew")) {
    EXPECT_FALSE(alike.failure.has_value()) << alike.failure->what;
  }
  for (uint64_t seed = 1; seed <= kSeedsMax; ++seed) {
    const RunReport mixed = RunWith(seed, &guests_);
    if (!mixed.failure.has_value()) continue;
    RecordProperty("seed", static_cast<int>(seed));
    std::printf("%s: seed %d: %s: %s\n", std::string(InfoOf(GetParam()).name).c_str(),
                static_cast<int>(seed), mixed.failure->oracle.c_str(), mixed.failure->what.c_str());
    return;
  }
  ADD_FAILURE() << "not found in " << kSeedsMax << " seeds";
}

INSTANTIATE_TEST_SUITE_P(
    AllBugs, TwoBuildsTest,
    testing::Values(BugNamed("kBallotFieldsSwapped"), BugNamed("kRecordFieldsSwapped"),
                    BugNamed("kWindowFieldsSwapped"), BugNamed("kFootFieldsSwapped"),
                    BugNamed("kOwnerDerivedAnew"), BugNamed("kDigestComputedAnew")),
    [](const auto& test) { return std::string(InfoOf(test.param).name); });

// --- beside a build with an older data format and protocol

class OlderBuildTest : public testing::Test {
 protected:
  void SetUp() override {
    for (uint32_t node = 1; node <= 3; ++node)
      ASSERT_TRUE(guests_.Set(NodeId(node), OLDER_GUEST).ok());
  }
  void TearDown() override { ActivatePlantedBug(PlantedBug::kNone); }

  // The oracle that fails first in the first seeds of the scenario; empty if all of them pass.
  std::string FirstFailure(const std::string& name, uint64_t seeds) {
    const Scenario scenario =
        scenarios::LoadScenario(scenarios::FindScenario(name, {"scenarios"}).value()).value();
    RunOptions options;
    options.guests = &guests_;
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      const RunReport report = RunScenario(scenario, seed, options);
      if (report.failure.has_value()) return report.failure->oracle;
    }
    return {};
  }

  Guests guests_;
};

TEST_F(OlderBuildTest, TheUpgradeScenariosPass) {
  for (const char* name : {"rolling_upgrade", "rolling_downgrade", "mixed_for_long"})
    EXPECT_EQ(FirstFailure(name, ShortOrNightly(1, 3)), "") << name;
}

TEST_F(OlderBuildTest, AFormatThatIsRaisedAloneIsFound) {
  ActivatePlantedBug(BugNamed("kFormatRaisedAlone"));
  EXPECT_NE(FirstFailure("rolling_downgrade", kSeedsMax), "");
  EXPECT_EQ(FirstFailure("mixed_for_long", kSeedsMax), "storage recovers");
}

TEST_F(OlderBuildTest, TheFormatRisesWhenTheLastNodeIsUpgradedAndAllAreConnected) {
  WorldOptions options;
  options.guests = &guests_;
  ScriptedWorld world(1, options);
  const auto format_later = [&world] {
    EXPECT_TRUE(world.RunFor(Seconds(2)));
    return world.host(NodeId(1), ShardId(0)).data_format();
  };
  world.StartAll();
  world.ExchangeBuild(NodeId(1));
  world.ExchangeBuild(NodeId(2));
  EXPECT_EQ(format_later(), storage::kOldestDataFormat);
  world.Isolate(NodeId(3));
  world.ExchangeBuild(NodeId(3));
  EXPECT_EQ(format_later(), storage::kOldestDataFormat);
  world.HealNetwork();
  EXPECT_EQ(format_later(), storage::kDataFormat);
  world.ExchangeBuild(NodeId(1));
  EXPECT_TRUE(world.judge().failed()) << "there is no way back";
}

}  // namespace
}  // namespace paxosstore::sim
