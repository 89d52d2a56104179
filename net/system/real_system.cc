#include "net/system/real_system.h"

#include <sodium.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/signal_set.hpp>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <iostream>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "core/base/check.h"
#include "core/runtime/system.h"
#include "net/asio/asio_executor.h"
#include "net/asio/asio_tls.h"
#include "net/asio/system_clock.h"
#include "net/asio/system_random.h"
#include "net/system/posix_file_system.h"

namespace paxosstore::net {
namespace {

// The Console of a production process: the file descriptors 0, 1 and 2.
//
// The texts that several threads print at the same time are not mixed.
class PosixConsole : public Console {
 public:
  bool Print(std::string_view text) override;
  bool PrintError(std::string_view text) override;
  std::optional<std::string> ReadLine(bool secret) override;
  absl::StatusOr<std::string> Read(size_t length) override;
  bool IsTerminal(Channel channel) const override;
  Duration UtcOffsetAt(WallTime time) const override;
};

// The C library locks the stream during fwrite.
bool WriteAndFlush(std::FILE* stream, std::string_view text) {
  if (text.empty()) return true;
  return std::fwrite(text.data(), 1, text.size(), stream) == text.size() &&
         std::fflush(stream) == 0;
}

bool PosixConsole::Print(std::string_view text) { return WriteAndFlush(stdout, text); }

bool PosixConsole::PrintError(std::string_view text) { return WriteAndFlush(stderr, text); }

std::optional<std::string> PosixConsole::ReadLine(bool secret) {
  if (secret && IsTerminal(Channel::kInput)) {
    const char* const typed = getpass("");
    if (typed == nullptr) return std::nullopt;
    return typed;
  }
  std::string line;
  if (!std::getline(std::cin, line)) return std::nullopt;
  return line;
}

absl::StatusOr<std::string> PosixConsole::Read(size_t length) {
  std::string bytes(length, '\0');
  bytes.resize(std::fread(bytes.data(), 1, length, stdin));
  if (std::ferror(stdin) != 0) return absl::UnavailableError("cannot read the standard input");
  return bytes;
}

bool PosixConsole::IsTerminal(Channel channel) const {
  if (channel == Channel::kInput) return isatty(STDIN_FILENO) != 0;
  return isatty(channel == Channel::kOutput ? STDOUT_FILENO : STDERR_FILENO) != 0;
}

Duration PosixConsole::UtcOffsetAt(WallTime time) const {
  const std::time_t seconds = time.ms / 1000;
  std::tm local{};
  return localtime_r(&seconds, &local) == nullptr ? Duration() : Seconds(local.tm_gmtoff);
}

class JoinedThread final : public Thread {
 public:
  explicit JoinedThread(Work work) : thread_(std::move(work)) {}
  ~JoinedThread() override { thread_.join(); }

 private:
  std::thread thread_;
};

class SignalWatch final : public Pending {
 public:
  using Handler = absl::AnyInvocable<void(Signal)>;

  SignalWatch(boost::asio::io_context& context, Handler handler)
      : signals_(context, SIGTERM, SIGINT, SIGHUP),
        handler_(std::make_shared<Handler>(std::move(handler))) {
    Wait();
  }

 private:
  void Wait() {
    signals_.async_wait(
        [this, weak = std::weak_ptr(handler_)](const boost::system::error_code& error, int number) {
          // This reference keeps the handler alive while it runs, because it may destroy the watch.
          const std::shared_ptr<Handler> handler = weak.lock();
          if (error || handler == nullptr) return;
          Wait();
          if (number == SIGHUP) return (*handler)(Signal::kHangup);
          (*handler)(number == SIGTERM ? Signal::kTerminate : Signal::kInterrupt);
        });
  }

  boost::asio::signal_set signals_;
  const std::shared_ptr<Handler> handler_;
};

uint64_t BytesOfPages(uint64_t pages) {
  return pages * static_cast<uint64_t>(sysconf(_SC_PAGESIZE));
}

// Returns the physical memory in bytes, or the container's limit if that is lower.
uint64_t UsableMemory() {
  const uint64_t machine = BytesOfPages(static_cast<uint64_t>(sysconf(_SC_PHYS_PAGES)));
  uint64_t container = 0;  // stays 0 if the file is not there, or says "max"
  std::ifstream("/sys/fs/cgroup/memory.max") >> container;
  return container == 0 ? machine : std::min(machine, container);
}

// Returns the resident set size from /proc/self/statm, or 0 if that file cannot be read.
uint64_t ResidentBytes() {
  uint64_t size = 0, resident = 0;
  std::ifstream("/proc/self/statm") >> size >> resident;
  return BytesOfPages(resident);
}

// Raises the soft limit on open files to the hard limit, and returns that limit.
uint64_t RaiseFileLimit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return UINT64_MAX;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_max;
}

Duration DurationOf(const timeval& time) {
  return Seconds(time.tv_sec) + Microseconds(time.tv_usec);
}

class PosixSystem final : public System {
 public:
  PosixSystem() : open_files_(RaiseFileLimit()) {
    std::signal(SIGPIPE, SIG_IGN);
    const int initialized = sodium_init();
    CHECK_GE(initialized, 0);
  }

  Clock& clock() override { return clock_; }
  int64_t UnixMicroseconds() override {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::microseconds>(now).count();
  }
  FileSystem& files() override { return files_; }
  Console& console() override { return console_; }
  std::optional<std::string> Environment(const std::string& name) const override {
    const char* const value = std::getenv(name.c_str());
    if (value == nullptr) return std::nullopt;
    return value;
  }
  std::unique_ptr<Random> NewRandom() override { return std::make_unique<SystemRandom>(); }
  void FillSecurely(std::span<char> bytes) override {
    if (!bytes.empty()) randombytes_buf(bytes.data(), bytes.size());
  }
  absl::StatusOr<std::unique_ptr<TlsContext>> NewTlsContext(const TlsFiles& from) override {
    return NewAsioTlsContext(from);
  }

  std::unique_ptr<EventLoop> NewLoop() override { return std::make_unique<AsioExecutor>(); }
  std::unique_ptr<Thread> StartThread(Work work) override {
    return std::make_unique<JoinedThread>(std::move(work));
  }
  void Sleep(Duration length) override {
    std::this_thread::sleep_for(std::chrono::nanoseconds(length.ns));
  }
  std::unique_ptr<Pending> WatchSignals(EventLoop& loop, SignalWatch::Handler handler) override {
    return std::make_unique<SignalWatch>(static_cast<AsioExecutor&>(loop).context(),
                                         std::move(handler));
  }

  int process_id() const override { return getpid(); }
  ProcessLimits limits() const override {
    return {std::max(std::thread::hardware_concurrency(), 1u), UsableMemory(), open_files_};
  }
  ProcessUsage usage() const override {
    rusage used{};
    getrusage(RUSAGE_SELF, &used);
    const uint64_t resident = ResidentBytes();
    const uint64_t peak = static_cast<uint64_t>(used.ru_maxrss) << 10;  // ru_maxrss is in KiB
    return {resident, std::max(peak, resident), DurationOf(used.ru_utime),
            DurationOf(used.ru_stime)};
  }

 private:
  const uint64_t open_files_;
  SystemClock clock_;
  PosixFileSystem files_;
  PosixConsole console_;
};

}  // namespace

System& RealSystem() {
  // The object is never destroyed, because threads may still use it while the process exits.
  static System* const system = new PosixSystem();
  return *system;
}

}  // namespace paxosstore::net
