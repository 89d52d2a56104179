// A store that may repair itself goes on after what its disk has done to it.
#include <gtest/gtest.h>

#include <random>

#include "storage/log/slot.h"
#include "tests/nightly/nightly.h"
#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

StoreOptions Repairing() {
  StoreOptions options = SmallOptions();
  options.repair = true;
  return options;
}

// Seed 3144862 of members_under_everything.
TEST(Repair, ALogOpensThoughItsSegmentHeaderWasNeverWritten) {
  Machine machine(1, Repairing());
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t i = 1; i <= 3; ++i)
    ASSERT_TRUE(machine.WriteDurably(Chosen("k", i, MakeValue(i, "v"))).ok());
  machine.Crash();
  for (const std::string& name : machine.disk().DurableNames()) {
    if (!ParseSlotName(name).has_value()) continue;
    std::string bytes = *machine.disk().DurableContents(name, 0, machine.options().segment_bytes);
    machine.StoreFile(name, bytes.replace(kSegmentHeaderAt, kHeaderBytes, kHeaderBytes, '\0'));
  }
  ASSERT_EQ(machine.Open(), absl::OkStatus());
  EXPECT_TRUE(machine.store().Load("k")->recovering);
}

// Damages the value "rotten" of the object "k", and scrubs that object.
void DamageAndScrub(Machine& machine) {
  for (const std::string& name : machine.disk().DurableNames()) {
    const size_t at = machine.disk().DurableContents(name, 0, UINT32_MAX)->find("rotten");
    if (at == std::string::npos) continue;
    ASSERT_EQ(machine.disk().FlipBit(name, at, 0), absl::OkStatus());
  }
  machine.store().SetHooks({[](std::string_view) { return std::nullopt; }, [] {}});
  machine.store().Scrub("k");
  machine.RunAll();
}

TEST(Repair, DamageInAnObsoleteRecordCostsTheVotesUnlessTheTailIsScrubbed) {
  for (const bool scrubs_tail : {false, true}) {
    Machine machine(1, Repairing());
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    ASSERT_EQ(machine.WriteDurably(Chosen("k", 1, MakeValue(1, "rotten"))), absl::OkStatus());
    ASSERT_EQ(machine.WriteDurably(Chosen("k", 2, MakeValue(2, "intact"))), absl::OkStatus());
    machine.RunAll();
    DamageAndScrub(machine);
    if (scrubs_tail) machine.store().ScrubTail();
    machine.RunAll();
    machine.Crash();
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    EXPECT_EQ(machine.store().Load("k")->recovering, !scrubs_tail);
  }
}

TEST(Repair, DamageBehindAHintCausesNoCleaning) {
  Machine machine(1, Repairing());
  machine.options().garbage_percent_max = 100;
  ASSERT_EQ(machine.Open(), absl::OkStatus());
  ASSERT_EQ(machine.WriteDurably(Chosen("k", 1, MakeValue(1, "rotten"))), absl::OkStatus());
  const ValuePtr value = MakeValue(2, std::string(machine.options().segment_bytes / 8, 'v'));
  for (int i = 0; i < 20; ++i)
    ASSERT_EQ(machine.WriteDurably(Chosen(std::to_string(i), 1, value)), absl::OkStatus());
  machine.RunAll();
  DamageAndScrub(machine);
  EXPECT_TRUE(machine.store().quarantine().files.empty());
  machine.Crash();
  ASSERT_EQ(machine.Open(), absl::OkStatus());
  EXPECT_TRUE(machine.store().Load("k")->recovering);
  EXPECT_FALSE(machine.store().Load("0")->recovering);
}

TEST(Repair, RepairedDamageCostsNothingAtTheNextStart) {
  Machine machine(1, Repairing());
  ASSERT_EQ(machine.Open(), absl::OkStatus());
  ASSERT_EQ(machine.WriteDurably(Chosen("k", 1, MakeValue(1, "rotten"))), absl::OkStatus());
  for (uint64_t i = 1; i <= 3; ++i) {
    const ValuePtr value = MakeElementsValue(i, "v", Value::Elements::kChanged);
    ASSERT_EQ(machine.WriteDurably(Chosen("other", i, value)), absl::OkStatus());
  }
  const std::vector<EntryId> held = machine.store().HeldEntries("other");
  machine.RunAll();
  DamageAndScrub(machine);
  machine.Crash();
  ASSERT_EQ(machine.Open(), absl::OkStatus());
  EXPECT_TRUE(machine.store().Load("k")->recovering);
  EXPECT_FALSE(machine.store().Load("other")->recovering);
  EXPECT_EQ(machine.store().HeldEntries("other"), held);
}

// Files are lost, rot, or come back from any earlier time, also from before an earlier repair.
class Decay {
 public:
  Decay(Machine* machine, uint64_t seed) : machine_(machine), random_(seed) {}

  uint64_t Below(uint64_t bound) { return random_() % bound; }
  void Inject() {
    sim::DiskModel& disk = machine_->disk();
    const bool wiped = Below(4) == 0;
    for (const std::string& name : disk.DurableNames()) {
      std::string bytes = *disk.DurableContents(name, 0, machine_->options().segment_bytes);
      earlier_.emplace_back(name, bytes);
      if (wiped || Below(6) == 0) {
        machine_->RemoveFile(name);
      } else if (!bytes.empty() && Below(6) == 0) {
        bytes[Below(std::min<uint64_t>(bytes.size(), 512))] ^= 0x10;
        machine_->StoreFile(name, bytes);
      }
    }
    for (uint64_t files = Below(3); files > 0 && !earlier_.empty(); --files) {
      const auto& [name, bytes] = earlier_[Below(earlier_.size())];
      machine_->StoreFile(name, bytes);
    }
  }

 private:
  Machine* machine_;
  std::mt19937_64 random_;
  std::vector<std::pair<std::string, std::string>> earlier_;
};

// Seed 3162168 of members_under_everything was one such case: two files with one segment number.
TEST(Repair, ALogOpensAndKeepsNewRecordsWhateverBecameOfItsFiles) {
  for (uint64_t seed = 1; seed <= ShortOrNightly(100, 500); ++seed) {
    Machine machine(seed, Repairing());
    Decay decay(&machine, seed);
    uint64_t entry = 0;
    for (int life = 0; life < 8; ++life) {
      SCOPED_TRACE(testing::Message() << "seed " << seed << ", life " << life);
      ASSERT_EQ(machine.Open(), absl::OkStatus());
      for (uint64_t writes = 1 + decay.Below(12); writes > 0; --writes) {
        ++entry;
        const ValuePtr value = MakeValue(entry, std::string(decay.Below(2000), 'v'));
        ASSERT_EQ(machine.WriteDurably(Chosen("k", entry, value)), absl::OkStatus());
      }
      machine.Crash();
      ASSERT_EQ(machine.Open(), absl::OkStatus());
      ASSERT_EQ(machine.store().Load("k").value_or(LogState()).chosen, EntryId(entry));
      machine.Crash();
      decay.Inject();
    }
  }
}

// Seeds 847 and 1497 of everything: the store took an object whose only records were in a salvaged
// segment for one that it had never heard of.
TEST(Repair, ALogNoticesThatItHasLostMoreOfWhatItHadSalvaged) {
  for (const bool whole_file : {false, true}) {
    Machine machine(1, Repairing());
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    ASSERT_EQ(machine.WriteDurably(Chosen("old", 1, MakeValue(1, "salvaged value"))),
              absl::OkStatus());
    machine.Crash();
    machine.options().memory_lost = true;
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    machine.options().memory_lost = false;
    machine.store().WriteGenerations(Generations(), [](const absl::Status&) {});
    ASSERT_EQ(machine.WriteDurably(Chosen("new", 1, MakeValue(2, "v"))), absl::OkStatus());
    machine.RunAll();
    machine.Crash();
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    ASSERT_TRUE(machine.store().generations().knows_all) << "nothing more is lost yet";
    machine.Crash();
    for (const std::string& name : machine.disk().DurableNames()) {
      const std::string bytes =
          *machine.disk().DurableContents(name, 0, machine.options().segment_bytes);
      const size_t at = bytes.find("salvaged value");
      if (at == std::string::npos) continue;
      if (whole_file) machine.RemoveFile(name);
      if (!whole_file) {
        ASSERT_TRUE(machine.disk().FlipBit(name, at, 0).ok());
      }
    }
    ASSERT_EQ(machine.Open(), absl::OkStatus());
    EXPECT_TRUE(machine.store().Load("old").value().recovering) << whole_file;
  }
}

// Seed 3144397 of members_under_everything.
TEST(Repair, AWriteOfGenerationsEndsAfterOneThatFoundNoRoom) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  machine.RunAll();  // opening writes the file too
  int ended = 0;
  const auto write = [&] {
    machine.store().WriteGenerations(
        {}, [&](const absl::Status& status) { ended += status.ok() ? 1 : 0; });
  };
  write();
  machine.disk().SetFull(true);  // no file is reserved for the next one
  machine.RunAll();
  write();
  machine.disk().SetFull(false);
  // The error of that write arrives while this one waits for its sync.
  const sim::DiskOptions usual = machine.disk().options();
  sim::DiskOptions slow = usual;
  slow.sync_latency.base = Milliseconds(50);
  machine.disk().set_options(slow);
  write();
  machine.disk().set_options(usual);
  machine.RunAll();
  EXPECT_EQ(ended, 3);
}

// In data, in headers, behind the end of the log and in spare slots.
TEST(Repair, ALogOpensWhereverItsDiskCannotRead) {
  for (uint64_t place = 0; place < 150; ++place) {
    SCOPED_TRACE(testing::Message() << "place " << place);
    Machine machine(1, Repairing());
    ASSERT_TRUE(machine.Open().ok());
    for (uint64_t i = 0; i < 20; ++i)
      ASSERT_TRUE(
          machine.WriteDurably(Chosen(std::to_string(i), 1, MakeValue(i, std::string(1000, 'v'))))
              .ok());
    machine.RunAll();
    machine.Crash();
    sim::DiskOptions options;
    options.bad_sectors = {1, 1};
    machine.disk().set_options(options);
    ASSERT_TRUE(machine.disk().FlipBit(SlotName(1 + place % 3), place / 3 * 320, 0).ok());
    for (uint64_t life = 1; life <= 3; ++life) {
      ASSERT_EQ(machine.Open(), absl::OkStatus());
      ASSERT_EQ(machine.store().Load("new").value_or(LogState()).chosen, EntryId((life - 1) * 50));
      for (uint64_t entry = life * 50 - 49; entry <= life * 50; ++entry)
        ASSERT_TRUE(machine.WriteDurably(Chosen("new", entry, MakeValue(entry, "v"))).ok());
      machine.Crash();
    }
  }
}

}  // namespace
}  // namespace paxosstore::storage
