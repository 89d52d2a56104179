// Tests the file system of a Computer.
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/base/status_macros.h"
#include "tests/sim/system/two_computers.h"

namespace paxosstore::sim {
namespace {

using enum FileSystem::Access;

absl::Status WriteAndSync(FileSystem& files, const std::string& path) {
  const std::unique_ptr<SequentialFile> file = files.Open(path, kOverwrite).value();
  EXPECT_TRUE(file->Append("new").ok());
  return file->Sync();
}

TEST(ComputerFilesTest, EachCallCanFailOnce) {
  const auto use_files = [](FileSystem& files) -> absl::Status {
    ASSIGN_OR_RETURN(const auto file, files.Open("/a", kOverwrite));
    RETURN_IF_ERROR(file->Append("new"));
    RETURN_IF_ERROR(file->Sync());
    RETURN_IF_ERROR(files.Rename("/a", "/b"));
    RETURN_IF_ERROR(files.SyncDirectory("/"));
    RETURN_IF_ERROR(files.List("/").status());
    RETURN_IF_ERROR(files.Stat("/b").status());
    ASSIGN_OR_RETURN(const auto renamed, files.Open("/b", kRead));
    RETURN_IF_ERROR(renamed->Read(3).status());
    return files.Remove("/b");
  };
  for (size_t call = 0; call <= static_cast<size_t>(IoCall::kSyncDirectory); ++call) {
    const std::string name(kIoCallNames[call]);
    TwoComputers run;
    run.simulation.io_errors(run.server.id()).Arm(static_cast<IoCall>(call), 1);
    run.Start(run.server, [&](System& system) {
      EXPECT_NE(use_files(system.files()).ToString().find(name + ": "), std::string::npos) << name;
      EXPECT_TRUE(use_files(system.files()).ok()) << name;
      return 0;
    });
    run.Settle();
    EXPECT_EQ(run.server.disk_model().errors_given(), 1u) << name;
  }
}

TEST(ComputerFilesTest, PowerCutKeepsOnlyWhatIsSynced) {
  std::set<FileTree> outcomes;
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    TwoComputers run(seed);
    DiskOptions options;
    options.profile = seed % 2 == 0 ? DiskProfile::kExt4 : DiskProfile::kStrict;
    run.simulation.SetDisk(run.server.id(), options);
    run.server.WriteTree("/data", {{"a/old", "old"}, {"gone/file", "x"}});
    run.server.RemoveTree("/data/gone");
    run.Start(run.server, [&](System& system) {
      EXPECT_TRUE(WriteAndSync(system.files(), "/data/a/safe").ok());
      EXPECT_TRUE(system.files().SyncDirectory("/data/a").ok());
      run.simulation.StallDisk(run.server.id(), Seconds(5));
      WriteAndSync(system.files(), "/data/unsafe").IgnoreError();
      ADD_FAILURE();
      return 0;
    });
    run.Settle();
    run.simulation.Crash(run.server.id());
    FileTree tree = run.server.ReadTree("/data");
    outcomes.insert(tree);
    tree.erase("unsafe");
    EXPECT_EQ(tree, (FileTree{{"a/", ""}, {"a/old", "old"}, {"a/safe", "new"}}));
  }
  EXPECT_GE(outcomes.size(), 3u);
}

TEST(ComputerFilesTest, PowerCutAfterAnExitLosesWhatIsNotSynced) {
  int losses = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    TwoComputers run(seed);
    run.Start(run.server, [](System& system) {
      const auto file = system.files().Open("/unsafe", FileSystem::Access::kOverwrite).value();
      return file->Append("new").ok() ? 0 : 1;
    });
    run.Settle();
    ASSERT_FALSE(run.server.busy());
    ASSERT_EQ(run.server.ReadTree("/")["unsafe"], "new");
    run.simulation.Crash(run.server.id());
    if (run.server.ReadTree("/")["unsafe"] != "new") ++losses;
  }
  EXPECT_GT(losses, 0);
}

TEST(ComputerFilesTest, SyncFailsOnAThreadAndInACallback) {
  TwoComputers run;
  run.server.disk_model().FailNextSyncs(2);
  run.Start(run.server, [](System& system) {
    EXPECT_FALSE(WriteAndSync(system.files(), "/a").ok());
    const std::unique_ptr<EventLoop> loop = system.NewLoop();
    loop->Post([&] {
      EXPECT_FALSE(WriteAndSync(system.files(), "/b").ok());
      EXPECT_TRUE(WriteAndSync(system.files(), "/c").ok());
      EXPECT_TRUE(system.files().SyncDirectory("/").ok());
      loop->Stop();
    });
    loop->Run();
    return 0;
  });
  run.Settle();
  EXPECT_EQ(run.ends.at(0).code, 0);
  EXPECT_EQ(run.server.disk_model().DurableContents("c", 0, 9).value(), "new");
}

TEST(ComputerFilesTest, ReportsTheCausesOfErrors) {
  TwoComputers run;
  run.server.WriteTree("/d", {{"f", "text"}, {"e/", ""}});
  run.Start(run.server, [](System& system) {
    FileSystem& files = system.files();
    EXPECT_EQ(files.Open("d/./e/../f", kRead).value()->Read(SIZE_MAX).value(), "text");
    EXPECT_EQ(files.Open("/d/x/y", kOverwrite).status().message(),
              "/d/x/y: open: No such file or directory");
    EXPECT_TRUE(absl::IsAlreadyExists(files.Open("/d/f", kCreatePrivate).status()));
    EXPECT_TRUE(absl::IsAlreadyExists(files.MakeDirectory("/d/f")));
    EXPECT_TRUE(absl::IsFailedPrecondition(files.Stat("/d/f/g").status()));
    EXPECT_TRUE(absl::IsFailedPrecondition(files.Remove("/d")));
    EXPECT_TRUE(files.Rename("/d/f", "/d/a").ok());
    EXPECT_EQ(files.List("/d").value(), (std::vector<std::string>{"a", "e"}));
    EXPECT_EQ(files.Canonical("d//e/.."), "/d");
    return 0;
  });
  run.Settle();
  EXPECT_EQ(run.ends.at(0).code, 0);
}

TEST(ComputerFilesTest, DiskIsLockedAndCompletesOnItsLoop) {
  TwoComputers run;
  const auto main = [](System& system) {
    FileSystem& files = system.files();
    const std::unique_ptr<EventLoop> loop = system.NewLoop();
    EXPECT_EQ(files.LockHolder("/shard"), std::nullopt);
    const std::unique_ptr<Disk> disk = files.OpenDisk("/shard", loop.get()).value();
    EXPECT_TRUE(absl::IsFailedPrecondition(files.OpenDisk("/shard/", loop.get()).status()));
    EXPECT_EQ(files.LockHolder("/shard"), system.process_id());
    disk->Open("log", OpenMode::kOpenOrCreate).value()->Sync([](absl::Status) { ADD_FAILURE(); });
    EXPECT_EQ(disk->List().value(), std::vector<std::string>{"log"});
    EXPECT_FALSE(files.OpenReadOnlyDisk("/shard")->Remove("log").ok());
    bool synced = false;
    disk->SyncDirectory([&](absl::Status status) { synced = status.ok(), loop->Stop(); });
    system.Sleep(Milliseconds(100));
    EXPECT_FALSE(synced);
    loop->Run();
    system.console().PrintError(synced ? "synced\n" : "failed\n");
    loop->Run();
    return 0;
  };
  for (int i = 0; i < 2; ++i) {
    run.Start(run.server, main);
    run.Settle();
    run.simulation.Crash(run.server.id());
    EXPECT_TRUE(run.server.ReadTree("/").contains("shard/log"));
  }
  EXPECT_EQ(run.log, (std::vector<std::string>{"synced", "synced"}));
}

}  // namespace
}  // namespace paxosstore::sim
