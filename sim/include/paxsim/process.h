// A program on a simulated machine, whose code runs on fibers and so may block.
//
// A fiber is a simulated thread. It runs until it blocks, and takes no virtual time until then.
// When the process ends, by a crash or otherwise, it first loses its network, its disk and its
// timers. Ending says what then becomes of its fibers. In both cases, callbacks that wait in
// executor(), disk() or network() are destroyed, with their captures.
#ifndef PAXSIM_PROCESS_H_
#define PAXSIM_PROCESS_H_

#include <paxsim/decisions.h>
#include <paxsim/runtime/disk.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/network.h>
#include <paxsim/runtime/random.h>
#include <paxsim/runtime/stream.h>
#include <paxsim/runtime/time.h>
#include <paxsim/simulation.h>
#include <paxsim/stream_options.h>

#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <type_traits>
#include <typeindex>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxsim {
class StreamStack;

// A timeout that never expires.
inline constexpr Duration kForever{INT64_MAX};

// The purpose of the random choices that decide which fiber runs next (Options::thorough).
inline constexpr char kFiberSwitch[] = "fiber switch";

// What becomes of the fibers of a process that ends.
enum class Ending : uint8_t {
  // An exception unwinds each fiber, the newest first, and all memory is freed. Blocking calls in
  // destructors return at once. A fiber that was blocked in a destructor or a noexcept function
  // cannot be unwound, and is abandoned. A failed CHECK on a fiber is reported outside it, to the
  // caller of RunTo. Such a process needs no calls of EnterEvent and WakeFibers.
  kUnwind,
  // None of the code runs any more: not the rest of a blocked function, and no destructor. The
  // memory is leaked, so each seed needs its own process of the real machine.
  kAbandon,
};

class Process : protected Host {
 public:
  // Creates the only host of the machine `id`. Each start of the machine calls `main` on a new
  // fiber, unless it is null.
  Process(Simulation* simulation, NodeId id, std::string name, std::function<void()> main,
          const StreamOptions& streams = {}, Ending ending = Ending::kUnwind);
  ~Process() override;

  // Returns the process whose code is running, or null if the simulator or an oracle is running.
  static Process* Current();

  NodeId id() const { return node_; }
  // Returns the name of the machine in traces, such as "n2" or "c1".
  const std::string& name() const { return simulation_->queue().NameOf(actor_); }
  Simulation& simulation() const { return *simulation_; }
  using Host::actor;
  using Host::paused;
  using Host::running;
  using Host::starts;
  // Returns true if the process runs and its main function has returned.
  bool serves() const override;
  // With Ending::kUnwind, returns true from the end of a process until the next start.
  bool ended() const;

  // --- The interfaces of core/runtime, for code that is written against them. Their callbacks do
  // not run on fibers. REQUIRES: running(). ---
  Clock& clock() { return *clock_; }
  Executor& executor() { return runtime()->executor; }
  Disk& disk() { return *runtime()->disk; }
  Network& network() { return *runtime()->network; }
  Streams& streams();
  Random& random() { return random_; }
  // Returns the model of the machine's disk, with which an oracle can read the durable data at any
  // time.
  DiskModel& disk_model() { return disk_; }

  // --- Fibers and time. Durations are measured by the machine's clock. ---

  // Runs `work` on a new fiber after `delay`. Does nothing if the process is not running. Returns
  // an id for Cancel.
  TimerId After(Duration delay, absl::AnyInvocable<void()> work);
  void Spawn(absl::AnyInvocable<void()> work) { After({}, std::move(work)); }
  // Runs `work` again and again on one fiber, with `interval` before each call.
  void Every(Duration interval, absl::AnyInvocable<void()> work);
  // Drops the work of a timer that has not fired.
  void Cancel(TimerId timer);
  // The next three functions block. REQUIRES: they are called on a fiber of this process.
  void Sleep(Duration length);
  // Blocks until `condition` is true, and returns false if `timeout` expires first. The condition
  // is evaluated after every event of the simulation, and must have no side effects.
  bool WaitUntil(absl::FunctionRef<bool()> condition, Duration timeout = kForever);
  // Calls `start` with a callback, blocks until the callback is called, and returns its argument:
  //   absl::Status synced = node.Await<absl::Status>([&](auto done) { file->Sync(std::move(done));
  //   });
  template <typename T, typename Start>
  T Await(Start start) {
    std::optional<T> result;
    start([&result](T value) { result.emplace(std::move(value)); });
    if (WaitUntil([&result] { return result.has_value(); })) return *std::move(result);
    // Only a destructor in a process that has ended gets here.
    if constexpr (std::is_constructible_v<T, absl::Status>) {
      return T(absl::CancelledError("the process has ended"));
    } else {
      std::terminate();
    }
  }
  // Blocks until Wake. Unlike Sleep(kForever), it returns when the process ends, so a destructor
  // may call it.
  void Suspend();
  // Continues `fiber` (a fiber_id) after `delay`. REQUIRES: the fiber is in Suspend or
  // Sleep(kForever), and has not been woken yet.
  void Wake(const void* fiber, Duration delay = {});
  // Unwinds `fiber` now, ahead of its turn, unless it is running or gone. REQUIRES: ended().
  void Unwind(const void* fiber);
  // Sometimes blocks for up to 1 ms, as if the thread were preempted. Locks call this. It has an
  // effect only with Options::thorough, on a fiber of a process with Ending::kAbandon.
  void MaybePreempt();
  // Returns true if the caller runs on a fiber of this process.
  bool CanBlock() const;
  // Ends the process for the reason `why`. It is restarted, with growing delays if this happens
  // often. On a fiber, this function does not return.
  void Exit(const std::string& why);

  // Reports an action of this process that can trigger a fault; see CrashesAt.
  void Reach(Milestone milestone) { simulation_->Reach(node_, milestone); }

  // Returns random numbers for `purpose`, which must be a string literal. The draws of one purpose
  // do not change those of another.
  RandomStream Draw(const char* purpose);

  // --- State that lasts until the process ends ---

  // Creates an object that lives as long as this process, and that Find<T> returns.
  template <typename T, typename... Arguments>
  T& Make(Arguments&&... arguments) {
    return Keep(std::make_unique<T>(std::forward<Arguments>(arguments)...));
  }
  template <typename T>
  T& Keep(std::unique_ptr<T> object) {
    T* const kept = object.get();
    KeepAs(typeid(T), std::move(object));
    return *kept;
  }
  // Returns the T that the running process has made last, or null.
  template <typename T>
  T* Find() const {
    return static_cast<T*>(FindAs(typeid(T)));
  }

  // --- For the code that runs a simulation with Ending::kAbandon ---

  // EnterEvent declares that events of `simulation` run from now on, so that Current() can find
  // their process. LeaveEvent ends this.
  static void EnterEvent(Simulation* simulation);
  static void LeaveEvent() { EnterEvent(nullptr); }
  // These addresses identify the running life of the process, and its running fiber. They are null
  // if there is none. No two abandoned lives have the same address.
  const void* life_id() const { return life_; }
  const void* fiber_id() const;
  // Schedules the fibers whose conditions have become true. Call this after each event.
  void WakeFibers();

 protected:
  void StartProcess() override;
  void StopProcess() override;
  void Crash() override;
  // Ends the process without telling the rest of the simulation. A subclass that overrides
  // StopProcess calls this in its destructor. REQUIRES: Ending::kUnwind.
  void Discard();
  StreamStack& stream_stack();
  // Runs `work` on a new fiber at once, until it blocks. REQUIRES: called from an event of this
  // process.
  void RunOnFiber(absl::AnyInvocable<void()> work);

 private:
  struct Task;
  struct Life;
  struct Kernel;
  void KeepAs(std::type_index type, std::shared_ptr<void> object);
  void* FindAs(std::type_index type) const;
  // Draws whether a ready fiber lets the others that are ready at this time go first.
  bool GivesWay();
  // FireTimer and ResumeInTurn run a fiber that has become ready. If GivesWay returns true, they
  // schedule themselves again instead.
  void FireTimer(TimerId timer);
  void ResumeInTurn(Task* task);
  void Resume(Task* task);
  // Leaves the running fiber until it is resumed.
  void Yield();
  // Called on a fiber each time it begins and ceases to run.
  void EnterFiber(Task* task);
  void LeaveFiber(Task* task);
  // Throws the exception that unwinds the running fiber, unless it is unwinding already.
  void Interrupt();
  static void OnCheckFailure(const std::string& message);

  const std::function<void()> main_;
  const Ending ending_;
  const std::unique_ptr<Kernel> kernel_;  // the part of the machine that outlives its processes
  Life* life_ = nullptr;                  // null while the process is down
};

// A lock for the fibers of one process, for use with std::lock_guard. Fibers get it in the order in
// which they asked for it. So handlers that all hold one Mutex run like the callbacks of one event
// loop. With Options::thorough, other fibers may run during lock and unlock, even if the lock is
// free.
class Mutex {
 public:
  void lock();
  void unlock();

 private:
  friend class Node;
  // Acquire and Release are like lock and unlock, but do not call Process::MaybePreempt.
  void Acquire();
  void Release() { ++serving_, holder_ = nullptr; }

  uint64_t next_ = 0, serving_ = 0;
  const void* holder_ = nullptr;  // the fiber that holds the lock
};

// The operations of byte streams (paxsim/runtime/stream.h) as functions that block the calling
// fiber.

// Connects to a port of `node`. Gives up after 30 s.
absl::StatusOr<std::unique_ptr<Stream>> Connect(NodeId node, uint16_t port);
absl::StatusOr<std::unique_ptr<Stream>> Accept(Listener& listener);
// Returns 1 to `max_bytes` bytes, or "" at the end of the stream. After `timeout`, resets
// the stream and returns DeadlineExceeded.
absl::StatusOr<std::string> Read(Stream& stream, size_t max_bytes, Duration timeout = kForever);
// Returns when all bytes are in the send buffer. After `timeout`, resets the stream and returns
// DeadlineExceeded.
[[nodiscard]] absl::Status Write(Stream& stream, std::string bytes, Duration timeout = kForever);

}  // namespace paxsim

#endif  // PAXSIM_PROCESS_H_
