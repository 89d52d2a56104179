// The engine suite is only worth what it finds: each planted bug of the LSM-tree must fail one of
// its seeds; with none planted, the legal but rare choices (BUGGIFY) must fail none.
#include <gtest/gtest.h>

#include <string>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "tests/conformance/engine/engine_run.h"
#include "tests/storage/lsm/lsm_fixture.h"
#include "tests/storage/lsm/rot.h"
#include "tests/storage/planted_bug_harness.h"

namespace paxosstore {
namespace {

using storage::LsmOptions;
using storage::lsm::Family;

constexpr uint64_t kSeeds = 150;
constexpr int kCommands = 400;

std::string FailureOf(uint64_t seed) {
  const RandomChoices choices(seed);
  return RunEngine(LsmFixture(), seed, kCommands);
}

class LsmBug : public testing::TestWithParam<BugCase> {};

TEST_P(LsmBug, IsFound) { ExpectFound(GetParam(), kSeeds, FailureOf); }

INSTANTIATE_TEST_SUITE_P(
    All, LsmBug,
    testing::Values(BUG_CASE(kLsmFilterLosesKey), BUG_CASE(kLsmTombstoneDroppedEarly),
                    BUG_CASE(kLsmUndurableClearPurges), BUG_CASE(kLsmInputsRemovedEarly),
                    BUG_CASE(kLsmManifestNotSynced), BUG_CASE(kLsmNamesNotSynced),
                    BUG_CASE(kLsmFilesRemovedUnderViews), BUG_CASE(kLsmBarrierIgnored),
                    BUG_CASE(kLsmRangeTakenBackEarly), BUG_CASE(kLsmChangesForgotten)),
    NameOfCase);

TEST(LsmWithoutBug, RareChoicesBreakNothing) {
  ExpectRareChoicesBreakNothing(FailureOf,
                                {BuggifyPoint("LsmTinyMemtable"), BuggifyPoint("LsmTinyBlock"),
                                 BuggifyPoint("LsmCompactAtOnce"), BuggifyPoint("LsmTinyStep")});
}

// --- Bugs that need a moment which the engine suite seldom meets ---

// 1. The process dies while an edit of the manifest is in the page cache. 2. Another one finds it.
// 3. The power fails. What the second has told of must be there: after each event of the first.
bool ForgetsWhatItToldOf(uint64_t events, uint64_t seed) {
  EngineMachine machine(LsmFixture(), seed);
  EntryId told;
  machine.on_durable = [&told](std::string_view, EntryId entry) { told = entry; };
  CHECK(machine.Open().ok());
  CHECK(machine.engine().Apply("object", EntryId(1), PutOne("a", "b")).ok());
  machine.engine().Flush({});
  machine.RunSome(events);
  machine.KillProcess();
  told = EntryId();
  CHECK(machine.Open().ok());
  machine.RunSome(events);
  machine.Crash();
  CHECK(machine.Open().ok());
  return machine.engine().Applied("object") < told;
}

TEST(LsmBugOfCache, FoundTakenForDurableIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kLsmFoundTakenForDurable")}) {
    const ScopedBug planted(bug);
    uint64_t forgotten = 0;
    for (uint64_t run = 0; run < 1000; ++run) {
      forgotten += ForgetsWhatItToldOf(run % 50, run / 50) ? 1 : 0;
    }
    EXPECT_EQ(forgotten > 0, bug != PlantedBug::kNone);
  }
}

// --- Bugs that need bit rot, which it has not ---

LsmOptions MergingPairs(uint64_t) {
  LsmOptions options;
  options.level0_tables = 2;
  return options;
}

void WriteDurably(EngineMachine& machine, const std::string& object, uint64_t entry) {
  ASSERT_TRUE(machine.engine().Apply(object, EntryId(entry), PutOne("a", "precious")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  ASSERT_TRUE(machine.Settle());
}

TEST(LsmBugOfRot, BlockNotComparedIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kLsmBlockNotCompared")}) {
    const ScopedBug planted(bug);
    EngineMachine machine(LsmFixture(MergingPairs), 1);
    ASSERT_TRUE(machine.Open().ok());
    WriteDurably(machine, "object", 1);
    const std::string table = *machine.disk().DurableContents("lsm-000002", 0, 1 << 20);
    ASSERT_TRUE(machine.disk().FlipBit("lsm-000002", table.find("precious"), 0).ok());
    std::string value;
    const absl::StatusOr<bool> found = machine.engine().Get("object", "a", &value);
    EXPECT_EQ(found.ok() && value != "precious", bug != PlantedBug::kNone);
    EXPECT_EQ(absl::IsDataLoss(found.status()), bug == PlantedBug::kNone);
  }
}

// 1. A merge leaves out what was damaged of an object. 2. The power fails.
TEST(LsmBugOfRot, DamageForgottenIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kLsmDamageForgotten")}) {
    const ScopedBug planted(bug);
    EngineMachine machine(LsmFixture(MergingPairs), 1);
    ASSERT_TRUE(machine.Open().ok());
    WriteDurably(machine, "object", 1);
    ASSERT_EQ(RotTables(machine, Family::kElements, 0), 1u);
    WriteDurably(machine, "other", 1);
    ASSERT_EQ(machine.engine().stats().damaged_objects, 1u);
    machine.Crash();
    ASSERT_TRUE(machine.Open().ok());
    EXPECT_EQ(machine.engine().Applied("object") > EntryId(), bug != PlantedBug::kNone);
    EXPECT_EQ(machine.engine().Applied("other"), EntryId(1));
  }
}

// 1. An object is in a table of level 1. 2. It is dropped; that is durable, in level 0, and memory
// forgets the object. 3. The record of it rots. 4. Both tables are merged.
TEST(LsmBugOfRot, LostDeletionRevivesIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kLsmLostDeletionRevives")}) {
    const ScopedBug planted(bug);
    EngineMachine machine(LsmFixture(MergingPairs), 1);
    ASSERT_TRUE(machine.Open().ok());
    WriteDurably(machine, "object", 5);
    WriteDurably(machine, "other", 1);
    ASSERT_TRUE(machine.engine().Drop("object").ok());
    WriteDurably(machine, "other", 2);
    ASSERT_EQ(RotTables(machine, Family::kMeta, 0), 1u);
    WriteDurably(machine, "other", 3);
    ASSERT_EQ(machine.engine().stats().merges, 4u);  // two of each family
    machine.Crash();
    ASSERT_TRUE(machine.Open().ok());
    EXPECT_EQ(machine.engine().Applied("object") > EntryId(), bug != PlantedBug::kNone);
    EXPECT_EQ(machine.engine().Applied("other"), EntryId(3));
  }
}

}  // namespace
}  // namespace paxosstore
