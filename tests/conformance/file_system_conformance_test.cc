// The contracts of paxsim/runtime/file_system.h and files.h, for the real and the simulated
// machine.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/computer.h>

#include <cstdlib>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "core/runtime/files.h"
#include "net/system/real_system.h"
#include "sim/store/library.h"

namespace paxosstore {
namespace {

using Access = FileSystem::Access;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// The body of a test. `root` is the canonical path of an empty directory.
using Body = std::function<void(System& system, FileSystem& files, const std::string& root)>;

struct RealMachine {
  static void Run(const Body& body) {
    std::string root = testing::TempDir() + "/file_system_XXXXXX";
    ASSERT_NE(mkdtemp(root.data()), nullptr);
    body(net::RealSystem(), net::RealSystem().files(), std::filesystem::canonical(root));
    std::filesystem::remove_all(root);
  }
};

struct SimulatedMachine {
  static void Run(const Body& body) {
    sim::Simulation simulation(/*seed=*/1, {}, {});
    sim::Computer computer(&simulation, simulation.AddNode(), "n1");
    bool ended = false;
    const Program program = [&](System& system, const std::vector<std::string>&) {
      EXPECT_TRUE(MakeDirectories(system.files(), "/var/test").ok());
      body(system, system.files(), "/var/test");
      ended = true;
      return 0;
    };
    computer.set_command({.name = "test", .program = program});
    simulation.StartAll();
    EXPECT_TRUE(simulation.RunUntil([&] { return ended && !computer.busy(); }, Seconds(60)));
  }
};

std::string ContentsOf(FileSystem& files, const std::string& path) {
  return ReadWholeFile(files, path).value_or("(unreadable)");
}

template <typename Machine>
class FileSystemConformance : public testing::Test {};
using Machines = testing::Types<RealMachine, SimulatedMachine>;
TYPED_TEST_SUITE(FileSystemConformance, Machines);

TYPED_TEST(FileSystemConformance, AFileIsReadInOrderAndOverwrittenFromItsStart) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    auto out = files.Open(root + "/a", Access::kOverwrite);
    ASSERT_TRUE(out.ok()) << out.status();
    EXPECT_TRUE((*out)->Append("hel").ok());
    EXPECT_TRUE((*out)->Append("lo").ok());
    EXPECT_EQ(files.Stat(root + "/a").value().size, 5u) << "writes are not buffered";
    EXPECT_TRUE((*out)->Sync().ok());
    out->reset();
    auto in = files.Open(root + "/a", Access::kRead).value();
    EXPECT_EQ(in->Read(2).value(), "he");
    EXPECT_EQ(in->Read(100).value(), "llo");
    EXPECT_EQ(in->Read(100).value(), "");
    in.reset();
    EXPECT_TRUE(files.Open(root + "/a", Access::kOverwrite).value()->Append("x").ok());
    EXPECT_EQ(ContentsOf(files, root + "/a"), "x");
  });
}

TYPED_TEST(FileSystemConformance, APrivateFileIsCreatedOnlyOnce) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    EXPECT_TRUE(files.Open(root + "/a", Access::kCreatePrivate).value()->Append("key").ok());
    EXPECT_TRUE(files.Stat(root + "/a").value().is_private);
    const absl::Status again = files.Open(root + "/a", Access::kCreatePrivate).status();
    EXPECT_TRUE(absl::IsAlreadyExists(again)) << again;
    EXPECT_EQ(ReasonOf(again), "File exists");
    EXPECT_EQ(ContentsOf(files, root + "/a"), "key");
  });
}

TYPED_TEST(FileSystemConformance, WhatIsMissingIsNotFoundAndNamed) {
  TypeParam::Run([](System& system, FileSystem& files, const std::string& root) {
    const std::string missing = root + "/missing";
    const auto loop = system.NewLoop();
    for (const absl::Status& error :
         {files.Open(missing, Access::kRead).status(),
          files.Open(missing + "/a", Access::kOverwrite).status(), files.Stat(missing).status(),
          files.List(missing).status(), files.MakeDirectory(missing + "/a"),
          files.Rename(missing, root + "/b"), files.Remove(missing), files.SyncDirectory(missing),
          files.OpenDisk(missing + "/a", loop.get()).status(),
          files.OpenReadOnlyDisk(missing)->List().status()}) {
      EXPECT_TRUE(absl::IsNotFound(error)) << error;
      EXPECT_THAT(std::string(error.message()), HasSubstr(missing));
    }
    EXPECT_THAT(files.List(root).value(), IsEmpty());
  });
}

TYPED_TEST(FileSystemConformance, DirectoriesAreListedInOrderAndRemovedOnlyIfEmpty) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    EXPECT_TRUE(files.MakeDirectory(root + "/b").ok());
    EXPECT_TRUE(absl::IsAlreadyExists(files.MakeDirectory(root + "/b")));
    for (const char* name : {"/c", "/a", "/b/inner"})
      EXPECT_TRUE(ReplaceFile(files, root + name, "").ok());
    EXPECT_THAT(files.List(root).value(), ElementsAre("a", "b", "c"));
    EXPECT_TRUE(files.Stat(root + "/b").value().is_directory);
    EXPECT_FALSE(files.Stat(root + "/a").value().is_directory);
    EXPECT_FALSE(files.Remove(root + "/b").ok());
    EXPECT_TRUE(files.Remove(root + "/b/inner").ok());
    EXPECT_TRUE(files.Remove(root + "/b").ok());
    EXPECT_THAT(files.List(root).value(), ElementsAre("a", "c"));
  });
}

TYPED_TEST(FileSystemConformance, ReplacingAFileLeavesOnlyTheNewContents) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    for (const std::string& contents : {std::string(100'000, 'x'), std::string("short")}) {
      EXPECT_TRUE(ReplaceFile(files, root + "/a", contents).ok());
      EXPECT_TRUE(ContentsOf(files, root + "/a") == contents);
    }
    EXPECT_THAT(files.List(root).value(), ElementsAre("a"));
  });
}

TYPED_TEST(FileSystemConformance, MissingParentsAreCreatedUnlessAFileIsInTheWay) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    EXPECT_TRUE(MakeDirectories(files, root + "/a/b/").ok());
    EXPECT_TRUE(MakeDirectories(files, root + "/a/b").ok());
    EXPECT_THAT(files.List(root + "/a").value(), ElementsAre("b"));
    EXPECT_TRUE(ReplaceFile(files, root + "/file", "").ok());
    EXPECT_FALSE(MakeDirectories(files, root + "/file").ok());
    EXPECT_FALSE(MakeDirectories(files, root + "/file/a").ok());
  });
}

TYPED_TEST(FileSystemConformance, APathHasOneCanonicalForm) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    EXPECT_TRUE(files.MakeDirectory(root + "/a").ok());
    for (const char* path : {"/b", "/b/", "//./b", "/a/../b"})
      EXPECT_EQ(files.Canonical(root + path), root + "/b") << path;
  });
}

TYPED_TEST(FileSystemConformance, ADiskLocksItsDirectoryAndSharesItsFiles) {
  TypeParam::Run([](System& system, FileSystem& files, const std::string& root) {
    const std::string folder = root + "/shard";
    const auto loop = system.NewLoop();
    EXPECT_EQ(files.LockHolder(folder), std::nullopt);
    auto disk = files.OpenDisk(folder, loop.get()).value();
    EXPECT_EQ(files.LockHolder(folder), system.process_id());
    EXPECT_TRUE(absl::IsFailedPrecondition(files.OpenDisk(folder, loop.get()).status()));
    EXPECT_TRUE(disk->Open("a", OpenMode::kCreate).value()->WriteAt(0, "hello").ok());
    EXPECT_EQ(ContentsOf(files, folder + "/a"), "hello");
    EXPECT_THAT(disk->List().value(), ElementsAre("a"));
    EXPECT_THAT(files.List(folder).value(), ElementsAre(std::string(FileSystem::kLockName), "a"));
    disk.reset();
    EXPECT_EQ(files.LockHolder(folder), std::nullopt);
    EXPECT_TRUE(files.OpenDisk(folder, loop.get()).ok());
  });
}

TYPED_TEST(FileSystemConformance, AReadOnlyDiskRefusesEveryChange) {
  TypeParam::Run([](System&, FileSystem& files, const std::string& root) {
    EXPECT_TRUE(ReplaceFile(files, root + "/a", "hello").ok());
    const auto disk = files.OpenReadOnlyDisk(root);
    const auto file = disk->Open("a", OpenMode::kExisting).value();
    EXPECT_EQ(files.LockHolder(root), std::nullopt);
    for (const absl::Status& refused :
         {file->WriteAt(0, "x"), file->Truncate(0), disk->Rename("a", "b"), disk->Remove("a"),
          disk->Open("b", OpenMode::kCreate).status(),
          disk->Open("b", OpenMode::kOpenOrCreate).status()}) {
      EXPECT_FALSE(refused.ok());
    }
    std::string bytes;
    EXPECT_TRUE(file->ReadAt(1, 100, &bytes).ok());
    EXPECT_EQ(bytes, "ello");
    EXPECT_THAT(files.List(root).value(), ElementsAre("a"));
  });
}

TEST(FilesTest, TheDirectoryOfAPathIgnoresRepeatedAndTrailingSlashes) {
  EXPECT_EQ(DirectoryOf("a/b"), "a");
  EXPECT_EQ(DirectoryOf("/a//b/"), "/a");
  EXPECT_EQ(DirectoryOf("b"), ".");
  EXPECT_EQ(DirectoryOf("/b"), "/");
  EXPECT_EQ(DirectoryOf("/"), "/");
}

TEST(PosixFileSystemTest, ABrokenLinkIsNotAMissingFile) {
  RealMachine::Run([](System&, FileSystem& files, const std::string& root) {
    std::filesystem::create_symlink(root + "/missing", root + "/link");
    const absl::Status error = files.Stat(root + "/link").status();
    EXPECT_FALSE(error.ok() || absl::IsNotFound(error)) << error;
  });
}

}  // namespace
}  // namespace paxosstore
