// A store that may repair itself goes on after what its disk has done to it.
#include <gtest/gtest.h>

#include "storage/log/slot.h"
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

}  // namespace
}  // namespace paxosstore::storage
