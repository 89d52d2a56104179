// Damage that an engine meets while it runs, and what is none. planted_bugs_test.cc has more.
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "storage/log/found_file.h"
#include "tests/conformance/engine/engine_machine.h"
#include "tests/storage/lsm/lsm_fixture.h"
#include "tests/storage/lsm/rot.h"

namespace paxosstore {
namespace {

using storage::LsmOptions;

// A writer that is faster than merging helps with it, inside Apply. Whoever has applied something
// reads it next, so nothing may be given up there. Where the damage begins decides who meets it.
void WriteUntilDamageIsMet(uint64_t sound_tables) {
  EngineMachine machine(LsmFixture([](uint64_t) {
                          LsmOptions options;
                          options.memtable_bytes = 1;
                          options.block_bytes = 50;
                          options.table_bytes = 200;  // many to sync, so that level 0 fills
                          options.level0_tables = 1;
                          options.step_bytes = 300;
                          return options;
                        }),
                        1);
  EXPECT_TRUE(machine.Open().ok());
  uint64_t entry = 0;
  const auto write = [&] {
    const std::string name = "name-" + std::to_string(entry % 100);
    EXPECT_TRUE(machine.engine().Apply("object", EntryId(++entry), PutOne(name, "value")).ok());
    EXPECT_EQ(machine.engine().Applied("object"), EntryId(entry)) << "given up inside Apply";
    machine.RunSome(1);
  };
  while (entry < 200) write();
  EXPECT_TRUE(machine.Settle());
  EXPECT_GT(RotTables(machine, storage::lsm::Family::kElements, 1, sound_tables), 0u);
  while (machine.engine().Applied("object") == EntryId(entry) && entry < 1000) write();
  EXPECT_EQ(machine.engine().stats().damaged_objects, 1u);
}

TEST(LsmMergingDamage, AnObjectIsNotGivenUpInsideApply) {
  for (uint64_t sound_tables = 0; sound_tables < 10; ++sound_tables) {
    WriteUntilDamageIsMet(sound_tables);
    if (HasFailure()) FAIL() << "damage behind " << sound_tables << " tables";
  }
}

// Nothing merges the damaged table meanwhile: it is still there, and has keys of the object.
TEST(LsmMergingDamage, AnObjectThatWasCopiedAgainCanBeRead) {
  EngineMachine machine(LsmFixture([](uint64_t) { return LsmOptions(); }), 1);
  ASSERT_TRUE(machine.Open().ok());
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), PutOne("a", "b")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  ASSERT_EQ(RotTables(machine, storage::lsm::Family::kElements, 0), 1u);
  std::string value;
  ASSERT_TRUE(absl::IsDataLoss(machine.engine().Get("object", "a", &value).status()));
  ASSERT_TRUE(machine.engine().Drop("object").ok());
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), PutOne("c", "d")).ok());
  for (const bool flushed : {false, true}) {
    ASSERT_TRUE(!flushed || machine.Flush().ok());
    const absl::StatusOr<bool> found = machine.engine().Get("object", "a", &value);
    EXPECT_TRUE(found.ok() && !*found) << found.status();
    const std::unique_ptr<ElementView> view = machine.engine().Snapshot("object");
    const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
    cursor->SeekToFirst();
    ASSERT_TRUE(cursor->Valid()) << cursor->status();
    EXPECT_EQ(cursor->name(), "c");
  }
}

// An object that is missing after a start must not come back later without its elements.
void StartWithReadErrors(uint32_t sound_reads, uint32_t failures) {
  EngineMachine machine(LsmFixture([](uint64_t) {
                          LsmOptions options;
                          options.level0_tables = 2;
                          return options;
                        }),
                        1);
  ASSERT_TRUE(machine.Open().ok());
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), PutOne("a", "b")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  machine.Crash();
  uint32_t reads = 0;
  machine.disk().set_on_read([&] {
    if (reads >= sound_reads && reads < sound_reads + failures) machine.disk().FailNextReads(1);
    ++reads;
  });
  const absl::Status opened = machine.Open();
  machine.disk().set_on_read(nullptr);
  if (!opened.ok()) return;
  ASSERT_TRUE(machine.engine().Apply("other", EntryId(1), PutOne("c", "d")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  ASSERT_TRUE(machine.Settle());
  machine.Crash();
  ASSERT_TRUE(machine.Open().ok());
  if (machine.engine().Applied("object") == EntryId()) return;
  std::string value;
  const absl::StatusOr<bool> found = machine.engine().Get("object", "a", &value);
  EXPECT_TRUE(found.ok() && *found);
}

TEST(LsmMergingDamage, AStartThatFailsToReadAnObjectLeavesNoPartOfIt) {
  for (uint32_t sound_reads = 0; sound_reads < 12; ++sound_reads) {
    for (uint32_t failures = 1; failures <= 12; ++failures) {
      StartWithReadErrors(sound_reads, failures);
      if (HasFailure()) FAIL() << failures << " failures after " << sound_reads << " reads";
    }
  }
}

// --- What is none ---

// Cannot open files now and then, as when a process has too many.
class ShortOfDescriptors final : public Disk {
 public:
  ShortOfDescriptors(Disk* disk, const bool* shortage) : disk_(disk), shortage_(shortage) {}
  absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name, OpenMode mode) override {
    const bool table = storage::lsm::ParseTableName(name).has_value();
    if (*shortage_ && table) return absl::ResourceExhaustedError("too many open files");
    if (table && std::exchange(fails_once, false)) return absl::DataLossError("input/output error");
    return disk_->Open(name, mode);
  }
  absl::Status Rename(std::string_view from, std::string_view to) override {
    return disk_->Rename(from, to);
  }
  absl::Status Remove(std::string_view name) override { return disk_->Remove(name); }
  absl::StatusOr<std::vector<std::string>> List() const override { return disk_->List(); }
  void SyncDirectory(Done done) override { disk_->SyncDirectory(std::move(done)); }

  bool fails_once = false;  // The next open of a table fails with EIO.

 private:
  Disk* const disk_;
  const bool* const shortage_;
};

TEST(OpenFound, OneFailedOpenIsNoDamage) {
  EngineMachine machine(LsmFixture([](uint64_t) { return LsmOptions(); }), 1);
  const auto mounted = machine.disk().Mount();
  const bool shortage = false;
  ShortOfDescriptors disk(mounted.get(), &shortage);
  ASSERT_TRUE(disk.Open("lsm-000001", OpenMode::kCreate).ok());
  disk.fails_once = true;
  EXPECT_NE(storage::OpenFound(&disk, "lsm-000001").value(), nullptr);
  EXPECT_FALSE(disk.fails_once);
}

TEST(LsmMergingDamage, TooManyOpenFilesOrOneFailedOpenCostNoObject) {
  bool shortage = false;
  std::unique_ptr<ShortOfDescriptors> disk;
  const EngineFixture plain = LsmFixture([](uint64_t) {
    LsmOptions options;
    options.level0_tables = 2;
    options.open_tables = 0;
    options.cache_bytes = 0;
    return options;
  });
  const auto open = [&](Disk* under, Executor* executor, EngineHooks hooks, uint64_t knobs) {
    disk = std::make_unique<ShortOfDescriptors>(under, &shortage);
    return plain.open(disk.get(), executor, std::move(hooks), knobs);
  };
  EngineMachine machine({"lsm", open}, 1);
  ASSERT_TRUE(machine.Open().ok());
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), PutOne("a", "b")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  std::string value;
  disk->fails_once = true;
  EXPECT_TRUE(machine.engine().Get("object", "a", &value).ok());
  EXPECT_FALSE(disk->fails_once);
  shortage = true;
  const absl::Status read = machine.engine().Get("object", "a", &value).status();
  EXPECT_EQ(read.code(), absl::StatusCode::kResourceExhausted) << read;
  machine.KillProcess();
  EXPECT_FALSE(machine.Open().ok());
  shortage = false;
  ASSERT_TRUE(machine.Open().ok());
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(2), PutOne("c", "d")).ok());
  ASSERT_TRUE(machine.Flush().ok());
  shortage = true;  // the merge that is due now waits
  machine.RunSome(1000);
  shortage = false;
  ASSERT_TRUE(machine.Settle());
  EXPECT_EQ(machine.engine().stats().merges, 2u);
  EXPECT_EQ(machine.engine().stats().damaged_objects, 0u);
  const absl::StatusOr<bool> found = machine.engine().Get("object", "a", &value);
  EXPECT_TRUE(found.ok() && *found && value == "b");
}

}  // namespace
}  // namespace paxosstore
