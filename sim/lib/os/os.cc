#include <paxsim/os.h>
#include <paxsim/runtime/system.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <boost/process.hpp>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <system_error>

#include "absl/status/status.h"

namespace paxsim {
namespace {

class StdioConsole final : public Console {
 public:
  bool Print(std::string_view text) override { return Write(text, stdout); }
  bool PrintError(std::string_view text) override { return Write(text, stderr); }
  std::optional<std::string> ReadLine(bool) override { return std::nullopt; }
  bool IsTerminal(Channel channel) const override {
    if (channel == Channel::kInput) return false;
    return ::isatty(channel == Channel::kOutput ? STDOUT_FILENO : STDERR_FILENO) == 1;
  }

 private:
  static bool Write(std::string_view text, std::FILE* to) {
    return std::fwrite(text.data(), 1, text.size(), to) == text.size() && std::fflush(to) == 0;
  }
};

class ChronoClock final : public Clock {
 public:
  Instant Now() const override {
    return {std::chrono::steady_clock::now().time_since_epoch() / std::chrono::nanoseconds(1)};
  }
  WallTime WallNow() const override {
    return {std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1)};
  }
};

}  // namespace

Console& HostConsole() {
  static StdioConsole console;
  return console;
}

const Clock& HostClock() {
  static const ChronoClock clock{};
  return clock;
}

namespace fs = std::filesystem;
namespace process = boost::process;

std::string ProgramBeside(std::string_view name) {
  std::error_code error;
  return (fs::read_symlink("/proc/self/exe", error).parent_path() / name).string();
}

absl::StatusOr<ProcessOutcome> RunProgram(const std::string& program,
                                          const std::vector<std::string>& arguments) {
  process::environment environment = boost::this_process::environment();
  // These settings change the contents of uninitialized memory and the heap addresses, even without
  // address randomization. The first is for jemalloc, the others are for the C library.
  environment["MALLOC_CONF"] = "junk:true,tcache:false";
  environment["MALLOC_PERTURB_"] = "165";
  environment["MALLOC_TOP_PAD_"] = "65536";
  std::error_code error;
  process::ipstream stream;
  process::child child(program, process::args = arguments, environment, error,
                       (process::std_out & process::std_err) > stream,
                       process::std_in < process::null);
  if (error) return absl::NotFoundError(program + ": " + error.message());
  std::ostringstream output;
  output << stream.rdbuf();
  child.wait(error);
  if (error) return absl::UnknownError(program + ": " + error.message());
  const int status = child.native_exit_code();
  if (WIFSIGNALED(status)) {
    return absl::UnknownError(program + ": ended by signal " + std::to_string(WTERMSIG(status)));
  }
  return ProcessOutcome{child.exit_code(), output.str()};
}

}  // namespace paxsim

// Only a coverage build defines this function, which writes the counts of the process.
extern "C" [[gnu::weak]] void __gcov_dump();

namespace paxsim {
namespace {

bool WriteAll(int fd, const void* data, size_t size) {
  const char* at = static_cast<const char*>(data);
  while (size > 0) {
    const ssize_t n = ::send(fd, at, size, MSG_NOSIGNAL);
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    at += n;
    size -= static_cast<size_t>(n);
  }
  return true;
}

bool ReadAll(int fd, void* data, size_t size) {
  char* at = static_cast<char*>(data);
  while (size > 0) {
    const ssize_t n = ::read(fd, at, size);
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    at += n;
    size -= static_cast<size_t>(n);
  }
  return true;
}

constexpr int kTickMs = 100;

}  // namespace

// The main loop of a worker process. It exits when the parent closes its end of the socket.
void WorkerPool::Serve(int socket) {
  // The parent decides when to stop, even if a signal is sent to the whole process group.
  std::signal(SIGINT, SIG_IGN);
  std::signal(SIGTERM, SIG_IGN);
  for (uint64_t task = 0; ReadAll(socket, &task, sizeof(task));) {
    const std::string result = job_(task);
    const uint64_t size = result.size();
    if (!WriteAll(socket, &size, sizeof(size)) || !WriteAll(socket, result.data(), size)) break;
  }
  if (__gcov_dump != nullptr) __gcov_dump();
  ::_exit(0);
}

bool WorkerPool::Start(Worker& worker) {
  int sockets[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets) != 0) return false;
  const pid_t parent = ::getpid();
  const pid_t pid = ::fork();
  if (pid < 0) {
    ::close(sockets[0]);
    ::close(sockets[1]);
    return false;
  }
  if (pid == 0) {
    // Die with the parent: a task may take minutes, and its result would be useless.
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent) ::_exit(0);
    // If this worker kept another worker's socket open, that worker would never see end-of-file.
    for (const Worker& other : workers_) {
      if (other.socket >= 0) ::close(other.socket);
    }
    ::close(sockets[0]);
    Serve(sockets[1]);
  }
  ::close(sockets[1]);
  worker = {pid, sockets[0], std::nullopt, {}};
  return true;
}

void WorkerPool::Dismiss(Worker& worker) {
  ::close(worker.socket);
  ::waitpid(worker.pid, nullptr, 0);
  worker = {};
}

void WorkerPool::Feed(Worker& worker, const Next& next) {
  worker.task = next();
  worker.busy = {};
  if (!worker.task.has_value()) return Dismiss(worker);
  // If this write fails, the next poll detects the closed socket.
  (void)WriteAll(worker.socket, &*worker.task, sizeof(*worker.task));
}

void WorkerPool::Bury(Worker& worker, const Next& next, const Sink& sink) {
  int status = 0;
  ::close(worker.socket);
  ::waitpid(worker.pid, &status, 0);
  const std::optional<uint64_t> task = worker.task;
  const bool hung = IsLate(worker);
  worker = {};
  if (task.has_value()) {
    sink(*task, {std::nullopt, WIFSIGNALED(status) ? WTERMSIG(status) : 0, hung});
  }
  if (Start(worker)) Feed(worker, next);
}

void WorkerPool::Receive(Worker& worker, const Next& next, const Sink& sink) {
  char buffer[4096];
  const ssize_t n = ::read(worker.socket, buffer, sizeof(buffer));
  if (n < 0 && errno == EINTR) return;
  if (n <= 0) return Bury(worker, next, sink);
  worker.received.append(buffer, static_cast<size_t>(n));
  uint64_t size = 0;
  if (worker.received.size() < sizeof(size)) return;
  std::memcpy(&size, worker.received.data(), sizeof(size));
  if (worker.received.size() < sizeof(size) + size) return;
  const Outcome outcome{worker.received.substr(sizeof(size)), 0};
  worker.received.clear();
  sink(*worker.task, outcome);
  Feed(worker, next);
}

void WorkerPool::KillLate(std::chrono::nanoseconds passed) {
  for (Worker& worker : workers_) {
    if (!worker.task.has_value()) continue;
    worker.busy +=
        std::min<std::chrono::nanoseconds>(passed, std::chrono::milliseconds(2 * kTickMs));
    if (IsLate(worker)) ::kill(worker.pid, SIGKILL);
  }
}

bool WorkerPool::Run(const Next& next, const Sink& sink, const Tick& tick) {
  workers_.assign(count_, {});
  bool any = false;
  for (Worker& worker : workers_) {
    if (!Start(worker)) continue;
    any = true;
    Feed(worker, next);
  }
  for (;;) {
    std::vector<pollfd> polls;
    std::vector<Worker*> polled;
    for (Worker& worker : workers_) {
      if (worker.socket < 0) continue;
      polls.push_back({worker.socket, POLLIN, 0});
      polled.push_back(&worker);
    }
    if (polls.empty()) return any;
    const auto before = std::chrono::steady_clock::now();
    if (::poll(polls.data(), polls.size(), kTickMs) > 0) {
      for (size_t i = 0; i < polls.size(); ++i) {
        if (polls[i].revents != 0) Receive(*polled[i], next, sink);
      }
    }
    KillLate(std::chrono::steady_clock::now() - before);
    tick();
  }
}

}  // namespace paxsim
