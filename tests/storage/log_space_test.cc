// Disk space: bounded under overwrites, and nothing that is still needed is lost on the way round.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

const Ballot kPromised{7, NodeId(3)};

std::string Padded(uint64_t i) { return std::to_string(i) + std::string(100, '.'); }

TEST(LogSpace, StaysBoundedUnderOverwrites) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  const uint64_t segment = machine.options().segment_bytes;
  uint64_t most = 0;
  for (uint64_t i = 1; i <= 20'000; ++i) {
    machine.store().Write(Chosen("hot-" + std::to_string(i % 50), i, MakeValue(i, Padded(i))),
                          Done());
    if (i % 8 == 0) machine.RunAll();
    most = std::max(most, machine.DiskBytes());
  }
  // Fifty objects of about 150 bytes are live: half a segment.
  EXPECT_LE(most, 8 * segment);
  machine.Crash();
  ASSERT_TRUE(machine.Open().ok());
  EXPECT_EQ(machine.store().counts().objects, 50u);
}

// Most of the live data is written once and never again; the log must carry it round.
TEST(LogSpace, ColdDataAndPromisesSurviveManyRoundsOfTheLog) {
  Machine machine(2);
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t i = 0; i < 200; ++i) {
    const std::string name = "cold-" + std::to_string(i);
    machine.store().Write(Chosen(name, 5, MakeValue(i, Padded(i), 2)), Done());
    if (i % 2 == 0) machine.store().Write(Accept(name, 6, kBallot, MakeValue(i, "six")), Done());
    if (i % 4 == 0) machine.store().Write(Promise(name, 6, kPromised), Done());
  }
  machine.store().Write(Promise("only-promised", 1, kPromised), Done());
  machine.RunAll();
  uint64_t most = 0;
  for (uint64_t i = 1; i <= 10'000; ++i) {
    machine.store().Write(Chosen("hot", i, MakeValue(i, Padded(i))), Done());
    if (i % 8 == 0) machine.RunAll();
    most = std::max(most, machine.DiskBytes());
    if (i % 2000 == 0) {
      machine.Crash();
      ASSERT_TRUE(machine.Open().ok());
    }
  }
  for (uint64_t i = 0; i < 200; ++i) {
    const LogState log = *machine.store().Load("cold-" + std::to_string(i));
    ASSERT_EQ(log.chosen, EntryId(5));
    ASSERT_EQ(log.chosen_value->payload, Padded(i));
    ASSERT_EQ(log.pending.value != nullptr, i % 2 == 0);
    ASSERT_EQ(log.pending.accepted, i % 2 == 0 ? kBallot : Ballot());
    ASSERT_EQ(log.pending.promised, i % 4 == 0 ? kPromised : i % 2 == 0 ? kBallot : Ballot());
  }
  EXPECT_EQ(machine.store().Load("only-promised")->pending.promised, kPromised);
  // About 45 kB are live; up to half may be garbage, beside the segments at both ends.
  EXPECT_LE(most, 2 * 45'000 + 7 * machine.options().segment_bytes);
}

TEST(LogSpace, AnIdleStoreDoesNothing) {
  Machine machine(3);
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t i = 1; i <= 2'000; ++i) {
    machine.store().Write(Chosen("hot", i, MakeValue(i, Padded(i))), Done());
    if (i % 8 == 0) machine.RunAll();
  }
  machine.RunAll();
  EXPECT_EQ(machine.queue().pending(), 0u);
  for (int restart = 0; restart < 3; ++restart) {
    machine.KillProcess();
    ASSERT_TRUE(machine.Open().ok());
    machine.RunAll();
    const uint64_t writes = machine.disk().counters().writes;
    machine.RunAll();
    EXPECT_EQ(machine.disk().counters().writes, writes);
    EXPECT_EQ(machine.queue().pending(), 0u);
  }
}

TEST(LogSpace, TheSwitchToANewSegmentWaitsForNoNewFile) {
  StoreOptions options = SmallOptions();
  options.spare_segments = 2;
  Machine machine(4, options);
  ASSERT_TRUE(machine.Open().ok());
  machine.RunAll();
  // Once spares are there and the log goes round, no file is made or removed any more.
  for (uint64_t i = 1; i <= 1'000; ++i) {
    ASSERT_TRUE(machine.WriteDurably(Chosen("hot", i, MakeValue(i, Padded(i)))).ok());
  }
  const std::vector<std::string> names = machine.disk().DurableNames();
  for (uint64_t i = 1'001; i <= 3'000; ++i) {
    ASSERT_TRUE(machine.WriteDurably(Chosen("hot", i, MakeValue(i, Padded(i)))).ok());
  }
  EXPECT_EQ(machine.disk().DurableNames(), names);
}

// Nothing more is written then that could go on with the cleaning.
TEST(LogSpace, OnAFullDiskAThirdDeletedComesBackByItself) {
  StoreOptions options = SmallOptions();
  options.free_bytes_min = UINT64_MAX;  // always full
  Machine machine(6, options);
  ASSERT_TRUE(machine.Open().ok());
  const std::string value(1'000, 'v');
  for (uint64_t i = 0; i < 1'200; ++i) {
    ASSERT_TRUE(machine.WriteDurably(Chosen(std::to_string(i), 1, MakeValue(i, value))).ok());
  }
  machine.RunAll();
  const uint64_t full = machine.DiskBytes();
  for (uint64_t i = 0; i < 1'200; i += 3) {
    machine.store().Write(Chosen(std::to_string(i), 2, MakeValue(i, "", 0)), Done());
  }
  machine.RunAll();
  for (uint64_t i = 0; i < 40; ++i) {  // a new segment's name makes the removed ones' durable
    ASSERT_TRUE(machine.WriteDurably(Chosen("new", i + 1, MakeValue(i, value))).ok());
  }
  EXPECT_LE(machine.DiskBytes(), full * 4 / 5);
  EXPECT_EQ(machine.store().Load("1")->chosen_value->payload, value);
}

TEST(LogSpace, ASegmentThatGrewForALargeRecordShrinksWhenItIsFree) {
  Machine machine(5);
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t i = 1; i <= 30; ++i) {
    ASSERT_TRUE(
        machine.WriteDurably(Chosen("large", i, MakeValue(i, std::string(60'000, 'L')))).ok());
  }
  for (uint64_t i = 1; i <= 2'000; ++i) {
    ASSERT_TRUE(machine.WriteDurably(Chosen("large", 30 + i, MakeValue(i, "small"))).ok());
  }
  machine.RunAll();
  EXPECT_LE(machine.DiskBytes(), 8 * machine.options().segment_bytes + 60'000);
}

// The cleaner gets one turn for each group that becomes durable.
TEST(LogSpace, CleaningOfSmallRecordsKeepsPaceWithLargeOnes) {
  StoreOptions options;
  options.segment_bytes = 1 << 20;
  options.spare_segments = 1;
  Machine machine(7, options);
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t i = 0; i < 1'000; ++i) {
    ASSERT_TRUE(
        machine.WriteDurably(Chosen(std::to_string(i), 1, MakeValue(i, std::string(4'000, 'c'))))
            .ok());
  }
  uint64_t most = 0, entry = 0;
  std::function<void()> write = [&] {
    most = std::max(most, machine.DiskBytes());
    if (++entry > 150) return;
    machine.store().Write(Chosen("hot", entry, MakeValue(entry, std::string(500'000, 'h'))),
                          [&write](const absl::Status&) { write(); });
  };
  write();
  machine.RunAll();
  EXPECT_LE(most, uint64_t{20} << 20) << "4.5 MB are live";
}

}  // namespace
}  // namespace paxosstore::storage
