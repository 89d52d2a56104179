// The model run is only worth what it finds: each planted bug of the storage layer must fail one of
// the first few hundred seeds.
#include <gtest/gtest.h>
#include <paxsim/sim_random.h>

#include <string>

#include "core/base/planted_bug.h"
#include "tests/storage/model_run.h"
#include "tests/storage/planted_bug_harness.h"
#include "tests/storage/random_commands.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kSeeds = 300;

std::string FailureOf(uint64_t seed) {
  ModelRun run(seed, OptionsOf(seed));
  sim::RandomStream stream(seed, nullptr);
  for (int step = 0; step < 1500 && run.failure().empty(); ++step) run.Do(RandomCommand(stream));
  return run.failure();
}

class StorageBug : public testing::TestWithParam<BugCase> {};

TEST_P(StorageBug, IsFound) { ExpectFound(GetParam(), kSeeds, FailureOf); }

INSTANTIATE_TEST_SUITE_P(All, StorageBug,
                         testing::Values(BUG_CASE(kTornTailAccepted), BUG_CASE(kStaleGroupAccepted),
                                         BUG_CASE(kTailNotRewritten), BUG_CASE(kDurableBeforeSync),
                                         BUG_CASE(kSyncErrorForgotten),
                                         BUG_CASE(kGroupAttestsItself), BUG_CASE(kSlotReusedAtOnce),
                                         BUG_CASE(kCleanerFreesEarly), BUG_CASE(kPromiseNotLive),
                                         BUG_CASE(kKeptNotLive), BUG_CASE(kKeptNotRecovered),
                                         BUG_CASE(kDroppedEntriesStay), BUG_CASE(kKeptIsTheNext),
                                         BUG_CASE(kNewestReleased), BUG_CASE(kHintOfEarlierUse),
                                         BUG_CASE(kRemovedComesBack)),
                         NameOfCase);

// The model run has no bit rot; this bug needs it.
TEST(StorageBugOfRot, AttestedDamageCutIsFound) {
  for (PlantedBug bug : {PlantedBug::kNone, BugNamed("kAttestedDamageCut")}) {
    const ScopedBug planted(bug);
    Machine machine(1);
    ASSERT_TRUE(machine.Open().ok());
    for (uint64_t entry = 1; entry <= 3; ++entry) {
      ASSERT_TRUE(
          machine
              .WriteDurably(Chosen("a", entry, MakeValue(entry, "value " + std::to_string(entry))))
              .ok());
    }
    machine.RunAll();
    machine.KillProcess();
    const std::string file = *machine.disk().DurableContents("log-000001", 0, 4096);
    ASSERT_TRUE(machine.disk().FlipBit("log-000001", file.find("value 2"), 0).ok());
    const bool opened = machine.Open().ok();
    EXPECT_EQ(opened, bug == BugNamed("kAttestedDamageCut"));
    if (opened) {
      EXPECT_LT(machine.store().Load("a")->chosen, EntryId(3));
    }
  }
}

// Nor does it lose writes. Once the disk is full, the log goes round in the two slots it has.
TEST(StorageBugOfLostWrites, FreedSlotNotHeardIsFound) {
  for (PlantedBug bug : {PlantedBug::kNone, BugNamed("kFreedSlotNotHeard")}) {
    const ScopedBug planted(bug);
    bool opened = false;
    for (uint64_t before = 20; before < 40 && !opened; ++before) {
      StoreOptions options;
      options.segment_bytes = 4096;
      options.spare_segments = 1;
      Machine machine(1, options);
      ASSERT_TRUE(machine.Open().ok());
      machine.RunAll();
      machine.disk().SetFull(true);
      for (uint64_t entry = 1; entry <= before + 3; ++entry) {
        if (entry == before) machine.disk().LoseNextWrites(1);
        const EntryRecord record = Chosen("a", entry, MakeValue(entry, std::string(200, 'v')));
        ASSERT_TRUE(machine.WriteDurably(record).ok());
      }
      machine.Crash();
      opened = machine.Open().ok() && machine.store().Load("a")->chosen < EntryId(before + 3);
    }
    EXPECT_EQ(opened, bug != PlantedBug::kNone);
  }
}

// Nor do files of other logs get into its folder.
TEST(StorageBugOfStrangers, ForeignSlotSalvagedIsFound) {
  for (PlantedBug bug : {PlantedBug::kNone, BugNamed("kForeignSlotSalvaged")}) {
    const ScopedBug planted(bug);
    StoreOptions options = SmallOptions();
    options.repair = true;
    Machine own(1, options);
    options.salt = 7;
    Machine other(2, options);
    ASSERT_TRUE(own.Open().ok() && other.Open().ok());
    ASSERT_TRUE(own.WriteDurably(Chosen("k", 1, MakeValue(1, "own"))).ok());
    ASSERT_TRUE(other.WriteDurably(Chosen("k", 9, MakeValue(9, "foreign"))).ok());
    own.RunAll();
    own.Crash();
    own.StoreFile("log-000001",
                  *other.disk().DurableContents("log-000001", 0, options.segment_bytes));
    const uint64_t before = own.disk().DurableDigest();
    const absl::Status opened = own.Open();
    if (bug != PlantedBug::kNone) {
      ASSERT_TRUE(opened.ok());
      EXPECT_EQ(own.store().Load("k")->chosen_value->payload, "foreign");
      continue;
    }
    EXPECT_TRUE(absl::IsFailedPrecondition(opened));
    EXPECT_NE(opened.message().find("(log-000001) and (log-000002)"), std::string::npos) << opened;
    EXPECT_EQ(own.disk().DurableDigest(), before);
  }
}

}  // namespace
}  // namespace paxosstore::storage
