// The real operating system: facts about the host, signals, other programs and worker processes. No
// simulated run may use it.
#ifndef PAXSIM_OS_H_
#define PAXSIM_OS_H_

#include <sys/types.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

// The simulator's progress displays use the standard streams and the clock of its own process.
// net::RealSystem() has them too, but the simulator library must not depend on the node's adapters.

class Clock;
class Console;

// Returns the standard streams of this process. The simulator takes no input from people, so
// ReadLine returns nullopt.
Console& HostConsole();
// Returns the clock of this machine.
const Clock& HostClock();

// Lets Ctrl-C and SIGTERM end long work cleanly, while an InterruptionGuard exists.

namespace interruption {
inline volatile std::sig_atomic_t signal_seen = 0;
}

inline bool Interrupted() { return interruption::signal_seen != 0; }

class InterruptionGuard {
 public:
  InterruptionGuard()
      : interrupt_(std::signal(SIGINT, &See)), terminate_(std::signal(SIGTERM, &See)) {}
  ~InterruptionGuard() {
    std::signal(SIGINT, interrupt_);
    std::signal(SIGTERM, terminate_);
  }
  InterruptionGuard(const InterruptionGuard&) = delete;
  InterruptionGuard& operator=(const InterruptionGuard&) = delete;

 private:
  using Handler = void (*)(int);
  static void See(int signal) { interruption::signal_seen = signal; }

  const Handler interrupt_, terminate_;
};

// The result of running another program.
struct ProcessOutcome {
  int exit_code = 0;
  std::string output;  // Standard output and standard error together.
};

// Returns the path of the binary `name` in the directory of the running binary.
std::string ProgramBeside(std::string_view name);

// Starts `program` and waits until it exits. Returns an error if it cannot be started or is killed
// by a signal.
absl::StatusOr<ProcessOutcome> RunProgram(const std::string& program,
                                          const std::vector<std::string>& arguments);

// Runs tasks in forked processes. If a worker dies, only its task is lost: the pool reports it and
// starts another worker.
//
// The result of a task does not depend on the worker or on the time.
class WorkerPool {
 public:
  // A callback that returns the number of the next task, or nullopt if there are no more. It is
  // called in the parent process.
  using Next = std::function<std::optional<uint64_t>()>;
  // A callback that runs a task in a worker process and returns its result.
  using Job = std::function<std::string(uint64_t task)>;
  // The result of a task or, if the worker died, the signal that killed it. Outcomes are reported
  // in the parent process, in the order of completion.
  struct Outcome {
    std::optional<std::string> result;
    int signal = 0;
    bool hung = false;  // The pool killed the worker because it exceeded the time limit.
  };
  using Sink = std::function<void(uint64_t task, const Outcome& outcome)>;
  // A callback that Run calls in the parent process about ten times a second.
  using Tick = std::function<void()>;

  WorkerPool(uint32_t workers, Job job) : count_(workers), job_(std::move(job)) {}

  // Makes the pool kill a worker whose task takes longer than `limit`. Time during which the parent
  // process is suspended does not count.
  void LimitTasksTo(std::chrono::milliseconds limit) { limit_ = limit; }

  // Runs all tasks that `next` yields in worker processes, passes each outcome to `sink`, and
  // returns when all have ended. Returns false if no worker could be started.
  bool Run(const Next& next, const Sink& sink, const Tick& tick);

 private:
  struct Worker {
    pid_t pid = -1;
    int socket = -1;
    std::optional<uint64_t> task;
    std::string received;
    std::chrono::nanoseconds busy{0};  // The time spent on the current task.
  };

  bool Start(Worker& worker);
  [[noreturn]] void Serve(int socket);
  // Gives the worker the next task, or stops the worker if there is none.
  void Feed(Worker& worker, const Next& next);
  void Receive(Worker& worker, const Next& next, const Sink& sink);
  void Bury(Worker& worker, const Next& next, const Sink& sink);
  void Dismiss(Worker& worker);
  void KillLate(std::chrono::nanoseconds passed);
  bool IsLate(const Worker& worker) const { return limit_.has_value() && worker.busy > *limit_; }

  const uint32_t count_;
  const Job job_;
  std::optional<std::chrono::milliseconds> limit_;
  std::vector<Worker> workers_;
};

}  // namespace paxsim

#endif  // PAXSIM_OS_H_
