#include <gtest/gtest.h>
#include <paxsim/os.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <map>

namespace paxsim {
namespace {

struct Collected {
  std::map<uint64_t, std::string> results;
  std::map<uint64_t, int> lost;  // task to signal
};

Collected RunTasks(uint32_t workers, uint64_t tasks, WorkerPool::Job job) {
  WorkerPool pool(workers, std::move(job));
  uint64_t next = 0;
  Collected collected;
  EXPECT_TRUE(pool.Run(
      [&]() -> std::optional<uint64_t> {
        return next < tasks ? std::optional(next++) : std::nullopt;
      },
      [&](uint64_t task, const WorkerPool::Outcome& outcome) {
        if (outcome.result.has_value()) {
          collected.results[task] = *outcome.result;
        } else {
          collected.lost[task] = outcome.signal;
        }
      },
      [] {}));
  return collected;
}

TEST(WorkerPool, RunsEveryTaskOnceWhateverTheNumberOfWorkers) {
  for (const uint32_t workers : {1u, 3u, 8u}) {
    const Collected collected =
        RunTasks(workers, 50, [](uint64_t task) { return std::string(task * 100, 'x'); });
    ASSERT_EQ(collected.results.size(), 50u);
    for (const auto& [task, result] : collected.results) EXPECT_EQ(result.size(), task * 100);
  }
}

TEST(WorkerPool, PassesLargeResults) {
  const Collected collected = RunTasks(2, 3, [](uint64_t) { return std::string(3'000'000, 'y'); });
  ASSERT_EQ(collected.results.size(), 3u);
  EXPECT_EQ(collected.results.at(2).size(), 3'000'000u);
}

TEST(WorkerPool, AWorkerThatDiesTakesOnlyItsTaskWithIt) {
  const Collected collected = RunTasks(2, 20, [](uint64_t task) -> std::string {
    if (task % 7 == 3) ::raise(SIGKILL);
    return "done";
  });
  EXPECT_EQ(collected.results.size(), 17u);
  EXPECT_EQ(collected.lost, (std::map<uint64_t, int>{{3, SIGKILL}, {10, SIGKILL}, {17, SIGKILL}}));
}

TEST(WorkerPool, WorkersEndWithTheirParent) {
  int pipe[2];
  ASSERT_EQ(::pipe(pipe), 0);
  const pid_t parent = ::fork();
  ASSERT_GE(parent, 0);
  if (parent == 0) {
    RunTasks(2, 2, [&](uint64_t) -> std::string {
      (void)!::write(pipe[1], "w", 1);
      while (true) ::pause();
    });
  }
  ::close(pipe[1]);
  char begun[2];
  for (char& one : begun) ASSERT_EQ(::read(pipe[0], &one, 1), 1);
  ::kill(parent, SIGKILL);
  ::waitpid(parent, nullptr, 0);
  // The pipe ends with the last process that holds it.
  pollfd end{pipe[0], POLLIN, 0};
  EXPECT_EQ(::poll(&end, 1, /*timeout=*/10'000), 1);
  ::close(pipe[0]);
}

TEST(WorkerPool, NoTasksIsNoTrouble) {
  EXPECT_TRUE(RunTasks(2, 0, [](uint64_t) { return std::string(); }).results.empty());
}

}  // namespace
}  // namespace paxsim
