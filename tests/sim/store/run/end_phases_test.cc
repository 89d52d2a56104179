#include "sim/store/run/end_phases.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/load/load_phase.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run.h"
#include "tests/nightly/nightly.h"

namespace paxosstore::sim {
namespace {

class EndPhases : public testing::Test {
 protected:
  EndPhases() {
    scenario_.world.store.repair = true;
    scenario_.workload.clients = 2;
    scenario_.workload.objects = 6;
    scenario_.workload.think = Milliseconds(50);
    scenario_.fault_time = Milliseconds(300);
    scenario_.grace = Milliseconds(100);
    scenario_.calm_time = Milliseconds(200);
    scenario_.idle = true;
  }
  ~EndPhases() override { ActivatePlantedBug(PlantedBug::kNone); }

  // Returns the oracle of the first failure in a few seeds, or an empty string.
  std::string FirstFailure(uint64_t seeds = 4) const {
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      const RunReport report = RunScenario(scenario_, seed);
      if (report.failure.has_value()) return report.failure->oracle;
    }
    return "";
  }
  void ExpectFailsOnlyWith(std::string_view bug, const char* oracle = kRepairEndsName) {
    EXPECT_EQ(FirstFailure(ShortOrNightly(1, 4)), "");
    ActivatePlantedBug(FindPlantedBug(bug)->bug);
    EXPECT_EQ(FirstFailure(), oracle) << bug;
  }
  void DamageWhileKeysAreCreated(RepairSpec::Damage damage) {
    scenario_.repair = {damage, RepairSpec::Load::kNewKeys, Milliseconds(16)};
  }
  void MakeRoundsSlow() {
    shard_.anti_entropy_every = Milliseconds(125);
    shard_.anti_entropy_objects = shard_.scrub_objects = 2;
  }
  void MakeInventoriesSlow() {
    shard_.inventory_rate = 20;
    for (const char* name :
         {"ListingLooks", "ResolvedExceptions", "ConfirmedObjects", "ExaminedRecords"})
      scenario_.thresholds[name] = 2;
  }

  Scenario scenario_;
  ShardOptions& shard_ = *scenario_.world.shard;
};

class LoadPhase : public EndPhases {
 protected:
  LoadPhase() {
    scenario_.idle = false;
    scenario_.world.engines = {};
  }
};

TEST_F(LoadPhase, AnExpensiveRequestNeitherStarvesNorHoldsTheThread) {
  using enum LoadSpec::Expensive;
  for (const LoadSpec::Expensive expensive : {kRemoval, kRead, kScript, kLoop, kBatch}) {
    scenario_.load = {.expensive = expensive, .elements = 12'000};
    EXPECT_EQ(FirstFailure(ShortOrNightly(1, 4)), "") << static_cast<int>(expensive);
  }
}

// Bitcask applies a batch at once, so it keeps the bound only up to a size (its README.md).
TEST_F(LoadPhase, NoEngineHoldsTheThreadForALargeRemoval) {
  using enum storage::EngineKind;
  scenario_.world.store.segment_bytes = 1 << 20;
  for (const storage::EngineKind kind : {kLsm, kMainDelta, kBitcask}) {
    scenario_.world.engines.otherwise = kind;
    scenario_.load = {.expensive = LoadSpec::Expensive::kRemoval,
                      .elements = kind == kBitcask ? 20'000u : ShortOrNightly(20'000u, 80'000u)};
    EXPECT_EQ(FirstFailure(1), "") << ToString(kind);
  }
}

TEST_F(LoadPhase, ThroughputSurvivesABurstAndASlowdown) {
  using enum LoadSpec::Burst;
  const uint32_t scale = ShortOrNightly(16, 1);
  for (const LoadSpec::Burst burst : {kStrings, kHashes, kHotKey}) {
    scenario_.load = {.burst = burst, .slowness = 20 * scale, .in_flight = 1024 / scale};
    EXPECT_EQ(FirstFailure(1), "") << static_cast<int>(burst);
  }
}

TEST(HotKey, NeedsAtMostOnePrepareForAHundredWrites) {
  Scenario scenario;
  WorkloadSpec& workload = scenario.workload;
  workload.clients = 48;
  workload.objects = 1;
  workload.tagged_of_ten = 0;
  workload.sticky = workload.nameless = {1, 1};
  workload.think = Microseconds(100);
  workload.mix = {{"incrby", 1}};
  scenario.fault_time = Milliseconds(200);
  scenario.grace = scenario.calm_time = Milliseconds(50);
  const RunReport report = RunScenario(scenario, /*seed=*/1);
  EXPECT_FALSE(report.failure.has_value());
  EXPECT_GT(report.shards.delegated, report.shards.writes / 4);
  EXPECT_LE(report.shards.prepares * 100, report.shards.writes);
}

TEST_F(LoadPhase, FindsAWriteThatHoldsTheThread) {
  scenario_.load = {.expensive = LoadSpec::Expensive::kScript};
  ActivatePlantedBug(FindPlantedBug("WritesHoldThread")->bug);
  EXPECT_EQ(FirstFailure(1), kShortWaitsName);
}

TEST_F(LoadPhase, FindsALongWriteThatStarves) {
  scenario_.load = {.expensive = LoadSpec::Expensive::kRemoval, .slowness = 16, .elements = 4'000};
  ExpectFailsOnlyWith("LongWriteStarves", kNoStarvationName);
}

TEST_F(LoadPhase, FindsThroughputThatIsLostToResends) {
  scenario_.load = {.burst = LoadSpec::Burst::kHashes, .slowness = 160, .in_flight = 32};
  ExpectFailsOnlyWith("ResendsIgnoreLoad", kOverloadName);
}

// Requests time out first. If the run continues, resends keep the nodes busy after the burst.
TEST_F(LoadPhase, FindsACollapseByResends) {
  scenario_.load = {.burst = LoadSpec::Burst::kHashes, .slowness = 160, .in_flight = 128};
  ActivatePlantedBug(FindPlantedBug("ResendsIgnoreLoad")->bug);
  RunOptions options;
  options.continue_past = {kNoStarvationName};
  const RunReport report = RunScenario(scenario_, /*seed=*/1, options);
  ASSERT_TRUE(report.failure.has_value());
  EXPECT_EQ(report.failure->oracle, kRecoveryName);
  EXPECT_GT(report.shards.resends, report.shards.entries_proposed * 2);
}

TEST_F(EndPhases, AnIdleClusterRemovesItsTombstones) {
  shard_.tombstone_lifetime = Milliseconds(500);
  scenario_.workload.mix = {{"set", 1}, {"del", 3}};
  ExpectFailsOnlyWith("TombstonesStay", kBackgroundWorkEndsName);
}

TEST_F(EndPhases, MissedWritesAreRepairedWhileKeysAreCreated) {
  MakeRoundsSlow();
  DamageWhileKeysAreCreated(RepairSpec::Damage::kMissedWrites);
  EXPECT_EQ(FirstFailure(ShortOrNightly(1, 4)), "");
  // Only without fingerprints does the repair depend on the rounds in the order of names.
  scenario_.world.old_data_format = 14;
  ExpectFailsOnlyWith("AntiEntropyChasesNewKeys");
}

TEST_F(EndPhases, ARottenRecordIsRepairedWhileKeysAreCreated) {
  MakeRoundsSlow();
  DamageWhileKeysAreCreated(RepairSpec::Damage::kLogRot);
  ExpectFailsOnlyWith("RoundChasesNewKeys");
}

TEST_F(EndPhases, AWrongElementIsReplaced) {
  scenario_.repair.damage = RepairSpec::Damage::kWrongElement;
  ExpectFailsOnlyWith("ElementsNotCompared");
}

TEST_F(EndPhases, ALostDiskIsRestoredWhileKeysAreCreated) {
  MakeInventoriesSlow();
  DamageWhileKeysAreCreated(RepairSpec::Damage::kLostDisk);
  EXPECT_EQ(FirstFailure(ShortOrNightly(1, 4)), "");
}

TEST_F(EndPhases, AFailoverTakesTwoRoundTrips) {
  scenario_.idle = false;
  scenario_.failover = true;
  ExpectFailsOnlyWith("ThirdVoteGetsRoundTrip", kFailoverName);
}

TEST_F(EndPhases, AHashIsCopiedWhileItIsWritten) {
  scenario_.world.link.latency.base = Microseconds(2560);
  shard_.copy_piece_bytes = 16;
  shard_.copy_bytes_per_second = 16 << 10;
  scenario_.repair = {RepairSpec::Damage::kLostDisk, RepairSpec::Load::kHotKey, Duration()};
  ExpectFailsOnlyWith("CopyChasesWrites");
}

TEST_F(EndPhases, AChangeOfMembersEndsWhileKeysAreCreated) {
  scenario_.world.nodes = 5;
  scenario_.world.initial_members = 3;
  MakeInventoriesSlow();
  DamageWhileKeysAreCreated(RepairSpec::Damage::kMemberChange);
  EXPECT_EQ(FirstFailure(ShortOrNightly(1, 4)), "");
}

}  // namespace
}  // namespace paxosstore::sim
