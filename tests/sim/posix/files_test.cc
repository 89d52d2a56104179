// Simulated files beyond what the comparison with the kernel covers: crashes, faults, streams and
// mappings.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>

#include "absl/strings/str_join.h"
#include "tests/sim/posix/support.h"

namespace paxsim {
namespace {

using Texts = std::set<std::string>;

int Create(const std::string& path, std::string_view bytes, int flags = 0) {
  const int fd = open(path.c_str(), O_RDWR | O_CREAT | flags, 0644);
  EXPECT_EQ(write(fd, bytes.data(), bytes.size()), std::ssize(bytes));
  return fd;
}

void SyncPath(const std::string& path) { EXPECT_EQ(fsync(open(path.c_str(), O_RDONLY)), 0); }

// Returns all files and folders below `top` in the form "a=contents d/ d/b=contents".
std::string TreeOf(const std::string& top) {
  Texts found;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(top)) {
    std::string contents;
    if (entry.is_regular_file()) std::getline(std::ifstream(entry.path()), contents);
    found.insert(entry.path().string().substr(top.size() + 1) +
                 (entry.is_directory() ? "/" : "=" + contents));
  }
  return absl::StrJoin(found, " ");
}

// Returns the trees that the second life finds, over many seeds, if the first one runs `act` and is
// then ended by `end`.
Texts TreesAfter(const std::function<void(const std::string&)>& act,
                 DiskProfile profile = DiskProfile::kStrict,
                 void (Simulation::*end)(NodeId) = &Simulation::Crash) {
  Texts trees;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    Sim sim(seed, {.disk = profile});
    sim.Nodes(1, [&](Node& node) {
      node.starts() == 1 ? act(PathOf(node)) : void(trees.insert(TreeOf(PathOf(node))));
    });
    sim.RunFor(Seconds(1));
    (sim.*end)(n1);
    sim.Start(n1);
    sim.RunFor(Seconds(1));
  }
  return trees;
}

TEST(PosixFilesTest, ASyncOfAFolderCoversOnlyThatFolderInTheStrictProfile) {
  const auto act = [](const std::string& top) {
    mkdir((top + "/d").c_str(), 0755);
    Create(top + "/a", "");
    Create(top + "/d/b", "x", O_DSYNC);
    SyncPath(top + "/d");
  };
  EXPECT_EQ(TreesAfter(act), (Texts{"", "a=", "d/ d/b=x", "a= d/ d/b=x"}));
  EXPECT_EQ(TreesAfter(act, DiskProfile::kExt4), (Texts{"a= d/ d/b=x"}));
}

TEST(PosixFilesTest, ARenameBetweenFoldersLeavesOneName) {
  const auto act = [](const std::string& top) {
    mkdir((top + "/d").c_str(), 0755);
    SyncPath(top);
    Create(top + "/a", "");
    EXPECT_EQ(rename((top + "/a").c_str(), (top + "/d/b").c_str()), 0);
    SyncPath(top + "/d");
  };
  EXPECT_EQ(TreesAfter(act), (Texts{"d/ d/b="}));
}

TEST(PosixFilesTest, ANewFolderDoesNotInheritTheFilesOfAnOldOne) {
  const auto act = [](const std::string& top) {
    mkdir((top + "/d").c_str(), 0755);
    Create(top + "/d/a", "");
    SyncPath(top + "/d");
    EXPECT_EQ(std::filesystem::remove_all(top + "/d"), 2u);
    mkdir((top + "/d").c_str(), 0755);
    SyncPath(top);
  };
  EXPECT_EQ(TreesAfter(act), (Texts{"d/"}));
}

TEST(PosixFilesTest, AKillLosesTheBufferOfAStreamButNotThePageCache) {
  const auto act = [](const std::string& top) {
    FILE* const file = fopen((top + "/a").c_str(), "w");
    fprintf(file, "%d", 1);
    fflush(nullptr);
    fputs("2", file);
  };
  EXPECT_EQ(TreesAfter(act, DiskProfile::kStrict, &Simulation::KillProcess), (Texts{"a=1"}));
}

TEST(PosixFilesTest, ACrashLandsBeforeOrAfterTheEffectOfACall) {
  Texts trees;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    Sim sim(seed);
    sim.Nodes(1, [&](Node& node) {
      if (node.starts() > 1) return void(trees.insert(TreeOf(PathOf(node))));
      node.Sleep(Milliseconds(1));
      // A string on the stack of this fiber would leak.
      mkdir(node.Make<std::string>(PathOf(node) + "/d").c_str(), 0755);
      ADD_FAILURE() << "the call has returned";
    });
    sim.RunFor(Microseconds(1));
    bool in_call = false;
    sim.set_on_milestone(
        [&](NodeId, Milestone milestone) { in_call |= milestone == milestones::kCallsIo; });
    ASSERT_TRUE(sim.RunUntil([&] { return in_call; }, Seconds(1)));
    sim.KillProcess(n1);
    sim.Start(n1);
    sim.RunFor(Seconds(1));
  }
  EXPECT_EQ(trees, (Texts{"", "d/"}));
}

TEST(PosixFilesTest, EachLifeHasItsOwnPathDeviceAndDescriptors) {
  const std::string failure = FailureOf(WithAssertions([](Sim& sim) {
    std::string old_path;
    int old_fd = -1;
    struct stat old_status = {}, status = {};
    sim.Nodes(1, [&](Node& node) {
      const int fd = Create(PathOf(node) + "/a", "x");
      fstat(fd, node.starts() == 1 ? &old_status : &status);
      if (node.starts() == 1) return old_path = PathOf(node), old_fd = fd, node.Exit("restart");
      EXPECT_NE(status.st_dev, old_status.st_dev);
      EXPECT_EQ(close(old_fd), -1);
      Create(old_path + "/a", "");
    });
    sim.Run();
  }));
  EXPECT_THAT(failure, testing::HasSubstr("call PathOf again after each restart"));
}

TEST(PosixFilesTest, FaultsOfTheDiskBecomeErrorNumbers) {
  const auto main = [](Node& node, const std::string& top) {
    const int fd = Create(top + "/a", "x");
    node.disk_model().FailNextSyncs(1);
    EXPECT_TRUE(fsync(fd) == -1 && errno == EIO);
    std::string bytes(5000, 'x');
    node.disk_model().FailNextReads(1);
    EXPECT_TRUE(pread(fd, bytes.data(), 1, 0) == -1 && errno == EIO);
    node.disk_model().SetFull(true);
    EXPECT_THAT(write(fd, bytes.data(), bytes.size()),
                testing::AllOf(testing::Gt(0), testing::Lt(5000)));
    EXPECT_TRUE(write(fd, bytes.data(), 1) == -1 && errno == ENOSPC);
    EXPECT_TRUE(mkdir((top + "/d").c_str(), 0755) == -1 && errno == ENOSPC);
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixFilesTest, StreamsOfCAndCppWork) {
  const auto main = [](Node& node, const std::string& top) {
    std::ofstream(top + "/a") << "12 ";
    FILE* const file = fopen((top + "/a").c_str(), "a+");
    fputs("34", file);
    EXPECT_EQ(fflush(file), 0);
    EXPECT_EQ(fsync(fileno(file)), 0);
    rewind(file);
    int first = 0, second = 0;
    EXPECT_EQ(fscanf(file, "%d %d", &first, &second), 2);
    EXPECT_EQ(first * 100 + second, 1234);
    EXPECT_EQ(ftell(file), 5);
    EXPECT_EQ(fclose(file), 0);
    EXPECT_EQ(node.ReadFile("a"), "12 34");
    EXPECT_TRUE(fopen((top + "/b").c_str(), "r") == nullptr && errno == ENOENT);
    EXPECT_EQ(std::filesystem::canonical(top + "//./a"), top + "/a");
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixFilesTest, ASharedMappingShowsLaterWrites) {
  const auto main = [](Node&, const std::string& top) {
    const int fd = Create(top + "/a", "old");
    void* const mapped = mmap(nullptr, 100, PROT_READ, MAP_SHARED, fd, 0);
    EXPECT_STREQ(static_cast<char*>(mapped), "old");
    EXPECT_EQ(pwrite(fd, "newer", 5, 0), 5);
    EXPECT_STREQ(static_cast<char*>(mapped), "newer");
    EXPECT_EQ(ftruncate(fd, 3), 0);
    EXPECT_STREQ(static_cast<char*>(mapped), "new");
    EXPECT_EQ(munmap(mapped, 100), 0);
    EXPECT_EQ(pwrite(fd, "x", 1, 0), 1);
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixFilesTest, CallsAppearInTheTraceAndDoNotChangeTheRun) {
  const TestCase test("test",
                      OneNode([](Node& node) { fsync(Create(PathOf(node) + "/a", "abc")); }));
  std::string log;
  RunSettings traced;
  traced.trace = [&log](const std::string& line) { log += line + "\n"; };
  EXPECT_EQ(test.Run(1, traced).trace_hash, test.Run(1, {}).trace_hash);
  EXPECT_THAT(log, testing::HasSubstr("n1 calls write a: 3\n"));
}

}  // namespace
}  // namespace paxsim
