// The operating system as one process sees it. Part of the seam. A whole program, such as the node
// or the operator's tool, is a function of this interface, so it runs unchanged on a real machine
// (net/system) and on a simulated one (sim/lib/system). Any thread may call these functions.
#ifndef PAXSIM_RUNTIME_SYSTEM_H_
#define PAXSIM_RUNTIME_SYSTEM_H_

#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/file_system.h>
#include <paxsim/runtime/random.h>
#include <paxsim/runtime/stream.h>
#include <paxsim/runtime/time.h>
#include <paxsim/runtime/tls.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// An event loop that its owner runs and stops, with the connections that it serves. Part of the
// seam.
//
// A process may have several loops, each on its own thread. Any thread may call Post and Stop. Work
// that one thread posts to a loop runs in the order of posting, but nothing orders the work of
// different threads. A loop must not block on work that it has posted. Call all other functions
// only on the loop, or while it is not running.
class EventLoop : public Executor {
 public:
  // Runs the loop on the calling thread until Stop. It may be called again afterwards. No work,
  // timer or completion of the loop runs outside this call. REQUIRES: the caller is not running in
  // a loop.
  virtual void Run() = 0;
  // Makes Run return when the current callback ends. If the loop is not running, the next Run
  // returns at once. Queued work is kept for a later Run.
  virtual void Stop() = 0;
  // Returns the connections of this loop. Destroy all streams and listeners before the loop.
  virtual Streams& streams() = 0;
};

// A thread that has started. The destructor blocks until the thread has ended.
class Thread {
 public:
  virtual ~Thread() = default;
};

// The signals that ask a process to stop: SIGTERM and SIGINT. SIGHUP asks it to reload files.
enum class Signal : uint8_t { kTerminate, kInterrupt, kHangup };

// The standard streams of a process.
class Console {
 public:
  enum class Channel : uint8_t { kInput, kOutput, kError };

  virtual ~Console() = default;
  // Writes `text` to the standard output or the standard error stream, and flushes it. Returns
  // false if it could not be written.
  virtual bool Print(std::string_view text) = 0;
  virtual bool PrintError(std::string_view text) = 0;
  // Returns the next line of the standard input without its end, or nullopt if there is none. If
  // `secret` is true, a terminal does not show what is typed.
  virtual std::optional<std::string> ReadLine(bool secret) = 0;
  // Returns the next `length` bytes of the standard input, or fewer at its end.
  virtual absl::StatusOr<std::string> Read(size_t /*length*/) { return std::string(); }
  virtual bool IsTerminal(Channel channel) const = 0;
  // Returns how far the time zone in which times are printed is ahead of UTC at the given time.
  virtual Duration UtcOffsetAt(WallTime) const { return Duration(); }
};

// The resources that a process may use.
struct ProcessLimits {
  uint32_t processors = 1;
  uint64_t memory_bytes = 0;  // the memory of the machine, or of the container if that is less
  uint64_t open_files = 0;
};

// The resources that a process has used so far.
struct ProcessUsage {
  uint64_t resident_bytes = 0;
  uint64_t peak_resident_bytes = 0;
  Duration user_time, system_time;
};

class System {
 public:
  virtual ~System() = default;

  virtual Clock& clock() = 0;
  // Returns the wall-clock time in microseconds since 1970, for display and for scripts.
  virtual int64_t UnixMicroseconds() { return this->clock().WallNow().ms * 1000; }
  virtual FileSystem& files() = 0;
  virtual Console& console() = 0;
  // Returns the value of the environment variable `name`, or nullopt if it is not set.
  virtual std::optional<std::string> Environment(const std::string& name) const = 0;
  // Returns a fast generator with a seed of its own. Only one thread at a time may use it.
  virtual std::unique_ptr<Random> NewRandom() = 0;
  // Fills `bytes` with random bytes that are fit for keys and challenges.
  virtual void FillSecurely(std::span<char> bytes) = 0;
  // Parses and checks `files`. An error begins with the name of the file that is at fault.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<TlsContext>> NewTlsContext(
      const TlsFiles& /*files*/) {
    return absl::UnimplementedError("this system has no TLS");
  }
  // Returns the context with which the clients of net/client connect, or null for plaintext.
  virtual const TlsContext* client_tls() const { return nullptr; }

  virtual std::unique_ptr<EventLoop> NewLoop() = 0;
  // Runs `work` on a new thread.
  [[nodiscard]] virtual std::unique_ptr<Thread> StartThread(Work work) = 0;
  // Blocks the calling thread. REQUIRES: the caller is not running in an event loop.
  virtual void Sleep(Duration length) = 0;
  // Calls `handler` on `loop` for each signal, until the result is destroyed. Without a
  // handler, a stop signal ends the process. REQUIRES: `loop` is from NewLoop, and is not running.
  [[nodiscard]] virtual std::unique_ptr<Pending> WatchSignals(
      EventLoop& loop, absl::AnyInvocable<void(Signal)> handler) = 0;

  virtual int process_id() const = 0;
  virtual ProcessLimits limits() const = 0;
  virtual ProcessUsage usage() const = 0;
};

// The main function of a program. It gets the command line without the program's name, and returns
// the exit code.
using Program = std::function<int(System&, const std::vector<std::string>& arguments)>;

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_SYSTEM_H_
