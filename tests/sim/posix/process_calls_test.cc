// Time, randomness and locks in a simulated process, and the calls that it must not make.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <chrono>
#include <condition_variable>
#include <fstream>
#include <future>
#include <mutex>
#include <random>
#include <shared_mutex>
#include <thread>

#include "absl/strings/str_cat.h"
#include "tests/sim/posix/support.h"

namespace paxsim {
namespace {

using std::chrono::seconds;

TEST(PosixProcessTest, TheSeedSwitchesFibersAtFreeLocks) {
  for (const auto body : {CheckThenAct<std::mutex>, CheckThenAct<std::shared_mutex>}) {
    EXPECT_EQ(FailingSeeds(body, {.thorough = false}), 0);
    EXPECT_GT(FailingSeeds(body, {.thorough = true}), 0);
  }
}

TEST(PosixProcessTest, TheSeedChoosesTheWaiterThatASignalWakes) {
  const SimBody expects_the_oldest = OneNode([](Node& node) {
    auto& signal = node.Make<std::condition_variable>();
    for (const int waiter : {1, 2}) {
      node.After(Seconds(waiter), [&signal, waiter] {
        static std::mutex mutex;
        std::unique_lock lock(mutex);
        signal.wait(lock);
        PAXSIM_ASSERT(waiter == 1);
      });
    }
    node.After(Seconds(3), [&signal] { signal.notify_one(); });
  });
  EXPECT_EQ(FailingSeeds(expects_the_oldest, {.thorough = false}), 0);
  EXPECT_GT(FailingSeeds(expects_the_oldest, {.thorough = true}), 0);
}

TEST(PosixProcessTest, ClocksAndSleepsAreSimulated) {
  const auto main = [](Node& node, const std::string&) {
    const auto steady = std::chrono::steady_clock::now();
    const time_t wall = time(nullptr);
    EXPECT_EQ(wall, node.clock().WallNow().ms / 1000);
    sleep(1);
    usleep(1'000'000);
    std::this_thread::sleep_for(seconds(1));
    EXPECT_EQ(std::chrono::steady_clock::now() - steady, seconds(3));
    EXPECT_EQ(time(nullptr), wall + 3);
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixProcessTest, RandomNumbersDependOnlyOnTheSeed) {
  const std::function<uint64_t()> sources[] = {
      [] { return std::random_device()(); }, [] { return arc4random(); },
      [] {
        uint64_t word = 0;
        return getrandom(&word, sizeof(word), 0) == sizeof(word) ? word : 0;
      },
      [] {
        uint64_t word = 0;
        std::ifstream("/dev/urandom").read(reinterpret_cast<char*>(&word), sizeof(word));
        return word;
      }};
  for (const auto& source : sources) {
    const SimBody body = OneNode(
        [&](Node&) { Sim::Current()->Fail("drew", absl::StrCat(source(), " ", getpid())); });
    EXPECT_EQ(FailureOf(body, {}, 1), FailureOf(body, {}, 1));
    EXPECT_NE(FailureOf(body, {}, 1), FailureOf(body, {}, 2));
  }
}

// Returns the order in which two fibers enter and leave a section that `Guard` protects.
template <typename Guard>
std::string OrderUnder(Node& node) {
  typename Guard::mutex_type mutex;
  std::string order;
  for (const char* const name : {"a", "b"}) {
    node.Spawn([&, name] {
      const Guard guard(mutex);
      order += name;
      usleep(10);
      order += name;
    });
  }
  node.WaitUntil([&] { return order.size() == 4; });
  return order;
}

TEST(PosixProcessTest, AFiberMayBlockWhileItHoldsALock) {
  const auto main = [](Node& node, const std::string&) {
    EXPECT_EQ(OrderUnder<std::unique_lock<std::mutex>>(node), "aabb");
    EXPECT_EQ(OrderUnder<std::unique_lock<std::recursive_mutex>>(node), "aabb");
    EXPECT_EQ(OrderUnder<std::unique_lock<std::shared_mutex>>(node), "aabb");
    EXPECT_EQ(OrderUnder<std::shared_lock<std::shared_mutex>>(node), "abab");
    std::recursive_mutex mutex;
    const std::lock_guard once(mutex), twice(mutex);
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixProcessTest, ConditionVariablesWakeAndTimeOut) {
  const auto main = [](Node& node, const std::string&) {
    std::mutex mutex;
    std::condition_variable changed;
    std::unique_lock lock(mutex);
    node.After(Seconds(3), [&] { changed.notify_one(); });
    const Instant began = node.clock().Now();
    EXPECT_EQ(changed.wait_for(lock, seconds(1)), std::cv_status::timeout);
    EXPECT_EQ(changed.wait_until(lock, std::chrono::system_clock::now() + seconds(1)),
              std::cv_status::timeout);
    changed.wait(lock);
    EXPECT_EQ(node.clock().Now() - began, Seconds(3));
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixProcessTest, TheEndOfAProcessReleasesItsGlobalLocks) {
  const auto main = [](Node& node, const std::string&) {
    static std::mutex mutex;
    const std::lock_guard lock(mutex);
    if (node.starts() == 1) node.Exit("with the lock");
  };
  EXPECT_EQ(FailureInNode(main), "");
}

TEST(PosixProcessTest, RealThreadsWorkOutsideTheSimulation) {
  std::mutex mutex;
  std::condition_variable changed;
  bool ready = false;
  std::unique_lock lock(mutex);
  const std::jthread other([&] {
    const std::lock_guard held(mutex);
    ready = true;
    changed.notify_all();
  });
  changed.wait(lock, [&] { return ready; });
}

TEST(PosixProcessTest, UnsupportedCallsFailTheRunAndAreNamed) {
  using Path = const std::string&;
  const auto file = [](Path top) { return open((top + "/a").c_str(), O_RDWR | O_CREAT, 0644); };
  const std::pair<const char*, std::function<int64_t(Path)>> calls[] = {
      {"pthread_create", [](Path) { return std::thread([] {}).join(), 0; }},
      {"fork", [](Path) { return fork(); }},
      {"system", [](Path) { return system("true"); }},
      {"socket", [](Path) { return socket(AF_INET, SOCK_STREAM, 0); }},
      {"poll", [](Path) { return poll(nullptr, 0, 1); }},
      {"futex",
       [](Path) {
         std::promise<int> never;
         return never.get_future().get();
       }},
      {"writable shared mmap",
       [&](Path top) { return !mmap(nullptr, 1, PROT_WRITE, MAP_SHARED, file(top), 0); }},
      {"open of the real path /tmp/a", [&](Path) { return file("/tmp"); }},
      {"fopen of the real path a", [](Path) { return std::ofstream("a").good(); }},
      {"symlink", [](Path top) { return symlink("a", (top + "/b").c_str()); }},
      {"dup2", [&](Path top) { return dup2(file(top), 1); }},
      {"leads out of the simulated disk", [&](Path top) { return file(top + "/.."); }},
  };
  for (const auto& call : calls) {
    EXPECT_THAT(
        FailureInNode([&](Node&, Path top) { call.second(top); }),
        testing::AllOf(testing::StartsWith("unsupported call: "), testing::HasSubstr(call.first)));
  }
}

}  // namespace
}  // namespace paxsim
