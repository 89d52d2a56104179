// The engine suite is only worth what it finds: each planted bug of the Bitcask engine must fail
// one of its seeds; with none planted, the legal but rare choices (BUGGIFY) must fail none.
#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

#include <stdexcept>
#include <string>

#include "core/base/buggify.h"
#include "core/base/planted_bug.h"
#include "tests/conformance/engine/bitcask_fixture.h"
#include "tests/conformance/engine/engine_run.h"
#include "tests/storage/bitcask/victim.h"
#include "tests/storage/planted_bug_harness.h"

namespace paxosstore {
namespace {

constexpr uint64_t kSeeds = 150;
constexpr int kCommands = 400;

std::string FailureOf(uint64_t seed) {
  const RandomChoices choices(seed);
  return RunEngine(BitcaskFixture(), seed, kCommands);
}

class BitcaskBug : public testing::TestWithParam<BugCase> {};

TEST_P(BitcaskBug, IsFound) { ExpectFound(GetParam(), kSeeds, FailureOf); }

INSTANTIATE_TEST_SUITE_P(
    All, BitcaskBug,
    testing::Values(BUG_CASE(kBitcaskMergeOverwrites), BUG_CASE(kBitcaskTombstoneDropped),
                    BUG_CASE(kBitcaskFreedEarly), BUG_CASE(kEngineStaleGroupRead),
                    BUG_CASE(kEngineTornTailAccepted), BUG_CASE(kEngineTailNotRewritten)),
    NameOfCase);

TEST(BitcaskWithoutBug, RareChoicesBreakNothing) {
  ExpectRareChoicesBreakNothing(
      FailureOf, {BuggifyPoint("EngineFlushAtOnce"), BuggifyPoint("EngineSegmentEarly"),
                  BuggifyPoint("BitcaskMergeAtOnce")});
}

// Power cuts seldom leave a hint in pieces; so each byte of one is flipped. A hint that is not
// whole is not used, and costs nothing.
TEST(BitcaskBugOfHints, HintUncheckedIsFound) {
  Victim victim(4);
  auto [name, hint] = *victim.files().lower_bound("bitcask-hint-");
  ASSERT_TRUE(name.starts_with("bitcask-hint-"));
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kBitcaskHintUnchecked")}) {
    const ScopedBug planted(bug);
    bool harmed = false;
    for (size_t offset = 0; offset < hint.size() && !harmed; ++offset) {
      hint[offset] = static_cast<char>(hint[offset] ^ 1);
      testing::TestPartResultArray failures;
      const testing::ScopedFakeTestPartResultReporter reporter(&failures);
      try {
        harmed = !victim.Open(name, hint).none() || failures.size() > 0;
      } catch (const std::runtime_error&) {
        harmed = true;
      }
      hint[offset] = static_cast<char>(hint[offset] ^ 1);
    }
    EXPECT_EQ(harmed, bug != PlantedBug::kNone);
  }
}

// The suite puts nothing into wrong places; this bug needs that. Two elements of one name, version
// and size, of two objects, change places on the disk: nothing but the place tells them apart.
TEST(BitcaskBugOfStrayWrites, PlaceNotComparedIsFound) {
  for (const PlantedBug bug : {PlantedBug::kNone, BugNamed("kEnginePlaceNotCompared")}) {
    const ScopedBug planted(bug);
    EngineMachine machine(BitcaskFixture(), 1);
    ASSERT_TRUE(machine.Open().ok());
    for (const std::string object : {"first", "other"}) {
      const ElementBatch batch{false, {{ElementOp::Kind::kPut, "name", "of " + object}}};
      ASSERT_TRUE(machine.engine().Apply(object, EntryId(1), batch).ok());
    }
    ASSERT_TRUE(machine.Flush().ok());
    const std::string bytes = *machine.disk().DurableContents("bitcask-000001", 0, 1000);
    const auto file = *machine.mounted()->Open("bitcask-000001", OpenMode::kExisting);
    const size_t before_value = 15;  // checksum, length, put, version, name
    const size_t first = bytes.find("of first") - before_value;
    const size_t other = bytes.find("of other") - before_value;
    ASSERT_TRUE(file->WriteAt(first, bytes.substr(other, before_value + 8)).ok());
    std::string value;
    const absl::StatusOr<bool> found = machine.engine().Get("first", "name", &value);
    EXPECT_EQ(found.ok() && value == "of other", bug != PlantedBug::kNone);
    EXPECT_EQ(absl::IsDataLoss(found.status()), bug == PlantedBug::kNone);
  }
}

}  // namespace
}  // namespace paxosstore
