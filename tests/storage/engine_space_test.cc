// What every engine does with the room on its disk, and with files that it does not understand.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/check.h"
#include "tests/conformance/engine/bitcask_fixture.h"
#include "tests/storage/lsm/lsm_fixture.h"
#include "tests/storage/main_delta/fixture.h"

namespace paxosstore::storage {
namespace {

using Kind = ElementOp::Kind;

struct Engine {
  EngineFixture fixture;
  std::function<void(StorageEngine&, bool)> set_short_of_room;
};

template <typename Real>
Engine EngineOf(EngineFixture fixture) {
  return {std::move(fixture), [](StorageEngine& engine, bool is_short) {
            static_cast<Real&>(engine).SetShortOfRoom(is_short);
          }};
}

Engine Bitcask() { return EngineOf<BitcaskEngine>(BitcaskFixture()); }
Engine MainDelta() { return EngineOf<MainDeltaEngine>(MainDeltaFixture()); }
Engine Lsm() {
  return EngineOf<LsmEngine>(LsmFixture([](uint64_t) {
    LsmOptions options;
    options.memtable_bytes = 64 << 10;
    options.table_bytes = 16 << 10;
    options.range_deletes_max = 2;
    options.compression = LsmCompression::kNone;
    return options;
  }));
}

std::string NameOf(uint64_t i) { return std::to_string(10'000 + i); }

class Filled {
 public:
  explicit Filled(const Engine& engine) : machine(engine.fixture, 1) { CHECK(machine.Open().ok()); }

  void Apply(const std::string& object, ElementOp op) {
    CHECK(machine.engine()
              .Apply(object, machine.engine().Applied(object).Next(), {false, {std::move(op)}})
              .ok());
  }
  // In turns, so that the objects share their files. Each gets 100 bytes an element.
  void Fill(uint64_t objects, uint64_t elements) {
    for (uint64_t i = 0; i < objects * elements; ++i) {
      Apply(NameOf(i % objects), {Kind::kPut, NameOf(i / objects), std::string(100, 'v')});
      if (i % 10 == 0) machine.RunSome(100);
    }
    CHECK(machine.Flush().ok());
    CHECK(machine.Settle());
  }
  // Nothing is flushed for it: on a full disk the host writes nothing more.
  uint64_t BytesAtRest() {
    EXPECT_TRUE(machine.Settle()) << "never comes to rest";
    return machine.engine().stats().file_bytes;
  }
  // Without the file, or with the bit at `offset` flipped.
  void Inject(std::string_view prefix, std::optional<uint64_t> offset) {
    for (const std::string& name : machine.disk().DurableNames()) {
      if (!name.starts_with(prefix)) continue;
      offset.has_value() ? machine.disk().FlipBit(name, *offset, 0).IgnoreError()
                         : machine.disk().LoseFile(name, false);
    }
  }
  int64_t CountFiles(std::string_view prefix) {
    return std::ranges::count_if(*machine.disk().Mount()->List(),
                                 [&](const std::string& name) { return name.starts_with(prefix); });
  }

  EngineMachine machine;
};

class OnAFullDisk : public testing::TestWithParam<Engine> {};

TEST_P(OnAFullDisk, DroppedObjectsComeBackThoughTheyShareTheirFiles) {
  Filled filled(GetParam());
  filled.Fill(100, 40);
  GetParam().set_short_of_room(filled.machine.engine(), true);
  const uint64_t full = filled.BytesAtRest();
  for (uint64_t i = 0; i < 100; ++i) {
    if (i % 4 != 0) CHECK(filled.machine.engine().Drop(NameOf(i)).ok());
  }
  EXPECT_LT(filled.BytesAtRest(), full / 2);
}

TEST_P(OnAFullDisk, ADeletedRangeComesBackThoughItsObjectIsLargerThanTheRoom) {
  Filled filled(GetParam());
  filled.Fill(1, 4'000);
  filled.machine.disk().set_free_bytes(100'000);
  GetParam().set_short_of_room(filled.machine.engine(), true);
  const uint64_t full = filled.BytesAtRest();
  filled.Apply(NameOf(0), {Kind::kDeleteRange, NameOf(0), NameOf(3'900)});
  EXPECT_LT(filled.BytesAtRest(), full / 2);
  std::string value;
  EXPECT_TRUE(filled.machine.engine().Get(NameOf(0), NameOf(3'900), &value).value_or(false));
}

TEST_P(OnAFullDisk, ItComesToRest) {
  Filled filled(GetParam());
  GetParam().set_short_of_room(filled.machine.engine(), true);
  filled.Fill(20, 100);
}

TEST_P(OnAFullDisk, AFlushContinuesAsSoonAsThereIsSpace) {
  Filled filled(GetParam());
  EngineMachine& machine = filled.machine;
  filled.Fill(1, 1);
  machine.disk().SetFull(true);
  GetParam().set_short_of_room(machine.engine(), true);
  filled.Apply("o", {Kind::kPut, "one", std::string(100'000, 'v')});
  bool is_durable = false;
  machine.engine().Flush([&](const absl::Status& flushed) { is_durable = flushed.ok(); });
  machine.executor()->After(Milliseconds(100), [&] {
    EXPECT_FALSE(is_durable);
    machine.disk().SetFull(false);
    GetParam().set_short_of_room(machine.engine(), false);
  });
  machine.executor()->After(Milliseconds(300), [&] { EXPECT_TRUE(is_durable); });
  EXPECT_TRUE(machine.Settle());
}

INSTANTIATE_TEST_SUITE_P(Engines, OnAFullDisk, testing::Values(Bitcask(), Lsm(), MainDelta()),
                         [](const auto& one) { return one.param.fixture.name; });

TEST(WithLittleRoom, MainDeltaMergesADeletedRangeWithoutAMainPart) {
  Filled filled(MainDelta());
  filled.Fill(1, 3);
  MainDeltaEngine& engine = MainDeltaOf(filled.machine);
  engine.SetShortOfRoom(true);
  ASSERT_TRUE(filled.machine.Settle());
  ASSERT_EQ(engine.MainBytes(NameOf(0)), 0u);
  filled.Apply(NameOf(0), {Kind::kDeleteRange, NameOf(0), ""});
  ASSERT_TRUE(filled.machine.Settle());
  EXPECT_EQ(engine.stats().live_bytes, 0u);
}

TEST(WithLittleRoom, MainDeltaMergesAClearOfSeveralLayersWithoutAMainPart) {
  Filled filled(MainDelta());
  filled.Fill(1, 3);
  MainDeltaEngine& engine = MainDeltaOf(filled.machine);
  engine.SetShortOfRoom(true);
  ASSERT_TRUE(filled.machine.Settle());
  ASSERT_EQ(engine.MainBytes(NameOf(0)), 0u);
  const auto view = engine.Snapshot(NameOf(0));  // The next batch begins a new layer.
  ASSERT_TRUE(engine.Apply(NameOf(0), engine.Applied(NameOf(0)).Next(), {true, {}}).ok());
  ASSERT_TRUE(filled.machine.Settle());
  EXPECT_EQ(engine.stats().live_bytes, 0u);
}

TEST(FailedRename, LeavesAFreedSegmentReadableForSnapshots) {
  paxsim::IoErrors errors;
  Filled filled(Bitcask());
  filled.Fill(1, 200);
  StorageEngine& engine = filled.machine.engine();
  const auto view = engine.Snapshot(NameOf(0));
  filled.machine.disk().set_io_errors(&errors);
  errors.Arm(paxsim::IoCall::kRename, 2);  // The first rename may be that of a new segment.
  filled.Apply(NameOf(0), {Kind::kDeleteRange, NameOf(0), NameOf(200)});
  ASSERT_TRUE(filled.machine.Settle());
  ASSERT_EQ(errors.failed(), 1u);
  std::string value;
  for (uint64_t i = 0; i < 200; ++i) EXPECT_TRUE(view->Get(NameOf(i), &value).value_or(false)) << i;
}

TEST(WithRoom, MainDeltaGivesADeletedRangeBack) {
  Filled filled(MainDelta());
  filled.Fill(1, 4'000);
  const uint64_t full = filled.BytesAtRest();
  filled.Apply(NameOf(0), {Kind::kDeleteRange, NameOf(10), ""});
  EXPECT_LT(filled.BytesAtRest(), full / 2);
}

TEST(WithRoom, MainDeltaRemovesTheFilesOfAnAbandonedMerge) {
  MainDeltaOptions options = SmallMainDelta(0);
  options.run_bytes = options.main_file_bytes = 100;
  Filled filled(EngineOf<MainDeltaEngine>(MainDeltaFixture(options)));
  ASSERT_TRUE(filled.machine.Settle());
  // The merge needs two steps or more, and each of these writes does at most one.
  for (uint64_t i = 0; i < 100 && filled.CountFiles("md-main-") < 2; ++i)
    filled.Apply("o", {Kind::kPut, NameOf(i), std::string(40, 'v')});
  ASSERT_GT(filled.CountFiles("md-main-"), 1);
  ASSERT_TRUE(filled.machine.engine().Drop("o").ok() && filled.machine.Settle());
  EXPECT_EQ(filled.CountFiles("md-main-"), 1);
}

TEST(WithRoom, BitcaskGivesDroppedObjectsBack) {
  Filled filled(Bitcask());
  filled.Fill(8, 500);
  const uint64_t full = filled.BytesAtRest();
  for (uint64_t i = 1; i < 8; ++i) CHECK(filled.machine.engine().Drop(NameOf(i)).ok());
  EXPECT_LT(filled.BytesAtRest(), full / 2);
}

// Each read of the object has to pass all that are left.
TEST(WithRoom, LsmGetsRidOfManyDeletedRanges) {
  Filled filled(Lsm());
  filled.Fill(1, 1'000);
  const uint64_t full = filled.BytesAtRest();
  for (uint64_t i = 0; i < 1'000; i += 10)
    filled.Apply(NameOf(0), {Kind::kDeleteRange, NameOf(i), NameOf(i + 9)});
  EXPECT_LT(filled.BytesAtRest(), full * 2 / 3);
}

// Each group costs a sync. Otherwise the engine would fall behind for ever, in memory.
TEST(OnASlowDisk, WhatComesDuringOneSyncIsOneGroup) {
  Filled filled(EngineOf<BitcaskEngine>(BitcaskFixture([](uint64_t) {
    BitcaskOptions options;
    options.flush_bytes = 1'000;
    return options;
  })));
  filled.Fill(1, 1);
  filled.machine.disk().StallUntil(Instant() + Seconds(1'000));
  const uint64_t syncs = filled.machine.disk().counters().syncs;
  filled.Apply("o", {Kind::kPut, "one", std::string(1'000, 'v')});
  filled.machine.RunSome(2);
  for (int i = 0; i < 6; ++i) filled.Apply("o", {Kind::kPut, "one", std::string(1'000, 'v')});
  CHECK(filled.machine.Flush().ok());
  EXPECT_EQ(filled.machine.disk().counters().syncs - syncs, 2u);
}

TEST(TruncatedTable, StillGivesTheChangesOfEarlierObjects) {
  Filled filled(Lsm());
  filled.Fill(3, 50);
  filled.machine.Crash();
  sim::DiskModel& disk = filled.machine.disk();
  const auto size_of = [&disk](const std::string& name) { return *disk.DurableSize(name); };
  const std::string table = std::ranges::max(disk.DurableNames(), {}, size_of);
  disk.Install(table, *disk.DurableContents(table, 0, size_of(table) * 5 / 6));
  ASSERT_TRUE(filled.machine.Open().ok());
  StorageEngine& engine = filled.machine.engine();
  EXPECT_EQ(engine.Applied(NameOf(2)), EntryId());
  ASSERT_EQ(engine.Applied(NameOf(0)), EntryId(50));
  EXPECT_TRUE(engine.ReadChanges(NameOf(0), EntryId(50), {}, 1000).ok());
}

TEST(DamagedBlock, DoesNotFailTheReadsOfOtherObjects) {
  Filled filled(Lsm());
  // Each value fills a block. The block of "c" is the only one with a second entry.
  for (const char* object : {"a", "b", "c", "c", "d", "e"})
    filled.Apply(object, {Kind::kPut, "name", std::string(5'000, 'v')});
  ASSERT_TRUE(filled.machine.Flush().ok());
  filled.Inject("lsm-0", 12'500);
  StorageEngine& engine = filled.machine.engine();
  EXPECT_FALSE(engine.ReadChanges("c", EntryId(1), {}, 1000).ok());
  EXPECT_TRUE(engine.ReadChanges("a", EntryId(1), {}, 1000).ok());
  const auto view = engine.Snapshot("d");
  const auto cursor = view->NewCursor();
  cursor->SeekToLast();
  ASSERT_TRUE(cursor->Valid());
  cursor->Previous();
  EXPECT_FALSE(cursor->Valid());
  EXPECT_TRUE(cursor->status().ok());
}

TEST(Quarantine, HasTheTablesOfAnLsmTreeWhoseManifestsAreDamaged) {
  Filled filled(Lsm());
  filled.Fill(4, 500);
  filled.machine.Crash();
  const int64_t files = filled.CountFiles("lsm-") - filled.CountFiles("lsm-manifest-new");
  filled.Inject("lsm-manifest-", 50);
  ASSERT_TRUE(filled.machine.Open().ok() && filled.machine.Settle());
  EXPECT_EQ(filled.CountFiles("damaged-lsm-"), files);
}

TEST(Quarantine, HasTheMainFilesOfALostDeltaLog) {
  Filled filled(MainDelta());
  filled.Fill(4, 500);
  filled.machine.Crash();
  const int64_t files = filled.CountFiles("md-main-");
  filled.Inject("md-log-", std::nullopt);
  ASSERT_TRUE(filled.machine.Open().ok() && filled.machine.Settle());
  EXPECT_EQ(filled.CountFiles("damaged-md-main-"), files);
}

TEST(Quarantine, HasAMainFileWithABadSector) {
  Filled filled(MainDelta());
  filled.Fill(1, 2000);
  auto options = filled.machine.disk().options();
  options.bad_sectors = {1, 1};
  filled.machine.disk().set_options(options);
  for (uint64_t offset = 40; offset < 100'000; offset += 1000) filled.Inject("md-main-", offset);
  StorageEngine& engine = filled.machine.engine();
  std::string value;
  for (uint64_t i = 0; i < 2000; ++i) engine.Get(NameOf(0), NameOf(i), &value).IgnoreError();
  ASSERT_TRUE(engine.Drop(NameOf(0)).ok() && filled.machine.Flush().ok() &&
              filled.machine.Settle());
  EXPECT_GT(filled.CountFiles("damaged-md-main-"), 0);
}

TEST(Quarantine, HasSegmentsOfBitcaskInWhichAReadHasFoundDamage) {
  Filled filled(Bitcask());
  filled.Fill(1, 2000);
  for (const uint64_t offset : {150, 200, 250}) filled.Inject("bitcask-0", offset);
  StorageEngine& engine = filled.machine.engine();
  std::string value;
  for (uint64_t i = 0; i < 2000; ++i) engine.Get(NameOf(0), NameOf(i), &value).IgnoreError();
  ASSERT_TRUE(engine.Drop(NameOf(0)).ok() && filled.machine.Flush().ok() &&
              filled.machine.Settle());
  EXPECT_GT(filled.CountFiles("damaged-bitcask-"), 1);
}

TEST(Quarantine, HasSegmentsOfBitcaskInWhichAStartHasFoundDamage) {
  Filled filled(Bitcask());
  filled.Fill(1, 200);
  filled.machine.Crash();
  filled.Inject("bitcask-hint-", std::nullopt);
  filled.Inject("bitcask-0", 200);
  ASSERT_TRUE(filled.machine.Open().ok() && filled.machine.Settle());
  EXPECT_GT(filled.CountFiles("damaged-bitcask-"), 0);
}

}  // namespace
}  // namespace paxosstore::storage
