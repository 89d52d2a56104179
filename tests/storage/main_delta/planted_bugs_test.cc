// The engine suite is only worth what it finds: each planted bug of this engine must fail one of
// its seeds. With none planted, the legal but rare choices (BUGGIFY) must fail none.
#include <gtest/gtest.h>

#include <string>

#include "core/base/buggify.h"
#include "core/base/planted_bug.h"
#include "tests/conformance/engine/engine_run.h"
#include "tests/storage/main_delta/fixture.h"
#include "tests/storage/planted_bug_harness.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kSeeds = 150;
constexpr int kCommands = 800;

std::string FailureOf(uint64_t seed) {
  const RandomChoices choices(seed);
  return RunEngine(MainDeltaFixture(), seed, kCommands);
}

class MainDeltaBug : public testing::TestWithParam<BugCase> {};

TEST_P(MainDeltaBug, IsFound) { ExpectFound(GetParam(), kSeeds, FailureOf); }

INSTANTIATE_TEST_SUITE_P(All, MainDeltaBug,
                         testing::Values(BUG_CASE(kSwitchHalfSeen), BUG_CASE(kSwitchBeforeSync),
                                         BUG_CASE(kMergeForgetsWrites), BUG_CASE(kSwitchNamesHead),
                                         BUG_CASE(kDeltaDeleteForgotten),
                                         BUG_CASE(kOldMainRemovedEarly),
                                         BUG_CASE(kSnapshotLayerWritten),
                                         BUG_CASE(kEngineTailNotRewritten)),
                         NameOfCase);

TEST(MainDeltaWithoutBug, RareChoicesBreakNothing) {
  ExpectRareChoicesBreakNothing(
      FailureOf, {BuggifyPoint("MergeAtOnce"), BuggifyPoint("TinyDelta"), BuggifyPoint("TinyBlock"),
                  BuggifyPoint("TinyRun"), BuggifyPoint("EngineFlushAtOnce"),
                  BuggifyPoint("EngineSegmentEarly")});
}

// The suite's disks do not rot; this bug needs it.
TEST(MainDeltaBugOfRot, BlockChecksumIgnoredIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kBlockChecksumIgnored")}) {
    const ScopedBug planted(bug);
    MainDeltaOptions options = SmallMainDelta(0);
    options.delta_bytes_min = 0;
    EngineMachine machine(MainDeltaFixture(options), 1);
    ASSERT_TRUE(machine.Open().ok());
    ElementBatch batch;
    batch.ops.push_back({ElementOp::Kind::kPut, "row", "precious"});
    ASSERT_TRUE(machine.engine().Apply("table", EntryId(1), batch).ok());
    ASSERT_TRUE(machine.Settle());
    machine.Crash();
    const std::string file = *machine.disk().DurableContents("md-main-000001", 0, 1000);
    ASSERT_TRUE(machine.disk().FlipBit("md-main-000001", file.find("precious"), 0).ok());
    ASSERT_TRUE(machine.Open().ok());
    std::string value;
    const absl::StatusOr<bool> found = machine.engine().Get("table", "row", &value);
    const bool wrong = found.ok() && *found && value != "precious";
    EXPECT_EQ(wrong, bug == BugNamed("kBlockChecksumIgnored"));
    EXPECT_EQ(absl::IsDataLoss(found.status()), bug == PlantedBug::kNone);
  }
}

}  // namespace
}  // namespace paxosstore::storage
