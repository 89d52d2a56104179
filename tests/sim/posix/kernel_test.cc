// Makes the same random calls on the simulated disk and in a real directory, and compares all
// results and error numbers.
#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <set>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "tests/sim/posix/support.h"

namespace paxsim {
namespace {

class RandomCalls {
 public:
  RandomCalls(std::string top, uint64_t seed) : top_(std::move(top)), random_(seed, nullptr) {}
  ~RandomCalls() {
    for (const int fd : fds_) close(fd);
  }

  // Makes one call, and returns a description of it and of its outcome.
  std::string Step() { return Below(2) == 0 ? OnPath() : OnDescriptor(); }

 private:
  int Below(uint64_t bound) { return static_cast<int>(random_.Below(bound)); }
  static std::string Outcome(int64_t result) {
    return result < 0 ? absl::StrCat(" ", strerrorname_np(errno)) : absl::StrCat(" ", result);
  }
  static std::string Outcome(int result, const struct stat& status) {
    if (result < 0 || S_ISDIR(status.st_mode)) return Outcome(result);
    return absl::StrCat(" size ", status.st_size, " links ", status.st_nlink);
  }
  std::string Name() {
    constexpr const char* kNames[] = {"/a",   "/b",      "/d",     "/d/a",
                                      "/d/b", "//d/./a", "/d/e/a", "/d/e"};
    return kNames[Below(std::size(kNames))];
  }

  std::string OnPath() {
    const std::string name = Name(), path = top_ + name;
    struct stat status = {};
    switch (Below(12)) {
      case 0:
        return "mkdir " + name + Outcome(mkdir(path.c_str(), 0755));
      case 1:
        return "rmdir " + name + Outcome(rmdir(path.c_str()));
      case 2:
        return "unlink " + name + Outcome(unlink(path.c_str()));
      case 3:
        return "remove " + name + Outcome(remove(path.c_str()));
      case 4:
        return "truncate " + name + Outcome(truncate(path.c_str(), Below(9000)));
      case 5:
        return "stat " + name +
               Outcome(stat((path + (Below(4) ? "" : "/")).c_str(), &status), status);
      case 6: {
        if (std::filesystem::is_directory(path)) return "";
        const std::string to = Name();
        return "rename " + name + " " + to + Outcome(rename(path.c_str(), (top_ + to).c_str()));
      }
      case 7: {
        DIR* const folder = opendir(path.c_str());
        if (folder == nullptr) return "opendir " + name + Outcome(-1);
        std::set<std::string> names;
        while (const dirent* const entry = readdir(folder)) names.insert(entry->d_name);
        return "list " + name + absl::StrJoin(names, " ") + Outcome(closedir(folder));
      }
      default: {
        int flags = Below(3);
        for (const int flag : {O_CREAT, O_CREAT, O_EXCL, O_TRUNC, O_APPEND})
          flags |= Below(4) ? 0 : flag;
        if ((flags & O_CREAT) == 0 && Below(8) == 0) flags |= O_DIRECTORY;
        const int fd = open(path.c_str(), flags, 0644);
        const std::string text = absl::StrCat("open ", name, " ", flags) + Outcome(std::min(fd, 0));
        if (fd >= 0) Keep(fd);
        return text;
      }
    }
  }

  void Keep(int fd) { close(std::exchange(fds_[Below(std::size(fds_))], fd)); }

  std::string OnDescriptor() {
    int& fd = fds_[Below(std::size(fds_))];
    std::string bytes(random_.Below(5000), static_cast<char>('a' + Below(26)));
    const off_t offset = Below(9000) - 100;
    const iovec parts[] = {{bytes.data(), bytes.size() / 2},
                           {bytes.data() + bytes.size() / 2, bytes.size() / 3}};
    const auto with_bytes = [&bytes](int64_t result) {
      const std::string outcome = Outcome(result);
      return absl::StrCat(outcome, " ", std::hash<std::string>()(bytes));
    };
    struct stat status = {};
    if (fstat(fd, &status) != 0) return "closed" + Outcome(-1);
    // Most calls on a directory have results that depend on the file system.
    switch (S_ISDIR(status.st_mode) ? Below(3) : Below(14)) {
      case 0:
        return "write" + Outcome(write(fd, bytes.data(), bytes.size()));
      case 1:
        return "close" + Outcome(close(std::exchange(fd, -1)));
      case 2:
        return "flock" + Outcome(flock(fd, LOCK_NB | (Below(2)   ? LOCK_SH
                                                      : Below(2) ? LOCK_EX
                                                                 : LOCK_UN)));
      case 3:
        return "read" + with_bytes(read(fd, bytes.data(), bytes.size()));
      case 4:
        return "pread" + with_bytes(pread(fd, bytes.data(), bytes.size(), offset));
      case 5:
        return "pwrite" + Outcome(pwrite(fd, bytes.data(), bytes.size(), offset));
      case 6:
        return "readv" + with_bytes(readv(fd, parts, 2));
      case 7:
        return "writev" + Outcome(writev(fd, parts, 2));
      case 8:
        return "lseek" + Outcome(lseek(fd, offset - 3000, Below(3)));
      case 9:
        return "ftruncate" + Outcome(ftruncate(fd, offset));
      case 10:
        return absl::StrCat("fallocate ", posix_fallocate(fd, offset, Below(100)));
      case 11:
        return Keep(dup(fd)), "dup";
      case 12:
        return "flags" + Outcome(fcntl(fd, F_GETFL) & (O_ACCMODE | O_APPEND));
      default:
        return "fstat" + Outcome(0, status);
    }
  }

  const std::string top_;
  RandomStream random_;
  int fds_[4] = {-1, -1, -1, -1};
};

TEST(PosixKernelTest, RandomCallsHaveTheResultsOfTheRealKernel) {
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    std::string top = testing::TempDir() + "paxsim-posix-XXXXXX";
    ASSERT_NE(mkdtemp(top.data()), nullptr);
    std::vector<std::string> real;
    for (RandomCalls calls(top, seed); real.size() < 1000;) real.push_back(calls.Step());
    std::filesystem::remove_all(top);
    const auto compare = [&](Node&, const std::string& simulated_top) {
      RandomCalls calls(simulated_top, seed);
      for (const std::string& expected : real) ASSERT_EQ(calls.Step(), expected);
    };
    ASSERT_EQ(FailureInNode(compare), "") << "seed " << seed;
  }
}

}  // namespace
}  // namespace paxsim
