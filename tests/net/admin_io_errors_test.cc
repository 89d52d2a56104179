// Tests that the operator's commands do not take a failed `stat` for a missing file.
#include <gtest/gtest.h>
#include <paxsim/io_errors.h>

#include <functional>

#include "net/admin/backup_file.h"
#include "net/admin/data_directory.h"
#include "tests/sim/system/two_computers.h"

namespace paxosstore::admin {
namespace {

void RunOnComputer(const std::function<void(System&, sim::IoErrors&)>& program) {
  sim::TwoComputers run;
  run.Start(run.server, [&](System& system) {
    program(system, run.simulation.io_errors(run.server.id()));
    return 0;
  });
  run.Settle();
  EXPECT_EQ(run.ends.size(), 1u);
}

TEST(FailedStat, ABackupOverwritesNothing) {
  RunOnComputer([](System& system, sim::IoErrors& errors) {
    const auto writer = BackupWriter::Create(system, "/backup").value();
    FileSystem& files = system.files();
    ASSERT_TRUE(files.Open("/backup", FileSystem::Access::kOverwrite).value()->Append("old").ok());
    errors.Arm(sim::IoCall::kStat, 1);
    EXPECT_FALSE(BackupWriter::Create(system, "/backup").ok());
    errors.Arm(sim::IoCall::kStat, 1);
    EXPECT_FALSE(writer->Finish().ok());
    EXPECT_EQ(errors.failed(), 2u);
    EXPECT_EQ(files.Open("/backup", FileSystem::Access::kRead).value()->Read(100).value(), "old");
  });
}

TEST(FailedStat, NoShardIsSkipped) {
  RunOnComputer([](System& system, sim::IoErrors& errors) {
    for (const char* folder : {"/data", "/data/shard-0", "/data/shard-1"})
      ASSERT_TRUE(system.files().MakeDirectory(folder).ok());
    for (uint64_t ordinal = 1;; ++ordinal) {
      errors.Arm(sim::IoCall::kStat, ordinal);
      const absl::StatusOr<DataPath> path = ResolveDataPath(system, "/data");
      if (errors.failed() < ordinal) {
        EXPECT_EQ(path.value().shards.size(), 2u);
        return;
      }
      EXPECT_FALSE(path.ok()) << ordinal;
    }
  });
}

}  // namespace
}  // namespace paxosstore::admin
