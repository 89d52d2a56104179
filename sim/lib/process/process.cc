#include <cxxabi.h>
#include <paxsim/check_guard.h>
#include <paxsim/detail/guard.h>
#include <paxsim/process.h>
#include <paxsim/runtime/fiber.h>

#include <algorithm>
#include <cstdlib>
#include <list>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/base/config.h"
#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/lib/streams/stream_stack.h"

namespace paxsim {
namespace {

// The simulation whose event is running, or null. Only the thread that runs it sees it.
constinit thread_local Simulation* running_simulation = nullptr;
// The process with Ending::kUnwind whose fiber is running, or null.
constinit thread_local Process* running_process = nullptr;
// All processes by their simulation and actor. The map is never iterated.
std::map<std::pair<const Simulation*, ActorId>, Process*> processes;
std::vector<FiberStackPtr> spare_stacks;

// The exception that unwinds the fibers of a process that has ended.
struct ProcessEnded {};

// Abandons a fiber whose destructors cannot run, which leaks the memory that it owns. Sanitizer
// builds never free or reuse the fiber's stack, so that LeakSanitizer still finds pointers to that
// memory and does not report it.
void AbandonAndLeak(Fiber& fiber) {
  fiber.Abandon();
#ifdef ABSL_HAVE_ADDRESS_SANITIZER
  static auto& kept_stacks = *new std::vector<FiberStackPtr>;
  kept_stacks.push_back(fiber.TakeStack());
#endif
}

void RequireFiber(const Process& process, Ending ending) {
  if (process.CanBlock()) return;
  CHECK_MSG(ending == Ending::kAbandon,
            "a blocking function of " + process.name() + " was called outside its fibers");
  Die("misuse",
      "a blocking function of " + process.name() + " was called outside a fiber of " +
          process.name() +
          "; from a client use Client::RunOn, and from a callback or an oracle use Spawn");
}

}  // namespace

// The exceptions that a thread is handling (__cxa_eh_globals in the Itanium C++ ABI). Each fiber
// needs its own, because it may block inside a catch block.
struct ExceptionState {
  void* caught = nullptr;
  unsigned uncaught = 0;
  void SwapWithThread() {
    std::swap(*this, *reinterpret_cast<ExceptionState*>(abi::__cxa_get_globals()));
  }
};

struct Process::Task {
  std::unique_ptr<Fiber> fiber;
  ExceptionState exceptions = {};
  std::list<Task>::iterator position;  // in Life::tasks
  // The condition that the fiber waits for, while no event is scheduled to resume it.
  const absl::FunctionRef<bool()>* condition = nullptr;
  TimerId resumption;   // the event that resumes the fiber: its timeout, or its wake-up
  bool active = false;  // whether a call of Resume is running the fiber
  // The values that LeaveFiber restores.
  Process* outer_process = nullptr;
  CheckFailureHandler outer_handler = nullptr;
  std::optional<CheckFailed> failed_check;  // a CHECK that Resume has to report
  uint32_t skipped_waits = 0;               // the blocking calls that have returned at once
};

struct Process::Life {
  std::list<Task> tasks;
  Task* current = nullptr;     // the fiber that is running
  std::vector<Task*> waiting;  // the fibers that wait for a condition
  // The work of the timers. The event queue would destroy it at a crash, which would run its
  // destructors.
  std::map<TimerId, absl::AnyInvocable<void()>> timers;
  std::vector<std::pair<std::type_index, std::shared_ptr<void>>> objects;
  std::unique_ptr<ProcessStreams> streams;
  // The event queue's number for this life of the process, which each crash or kill increases.
  paxsim::Life number;
  bool watches_events = false;
  bool serves = false;
  Life* previous = nullptr;  // links the abandoned lives, so that leak checkers do not report them
};

struct Process::Kernel {
  StreamStack streams;
  std::map<uint32_t, Moments> moments = {};  // keyed by the number of the purpose
};

Process::Process(Simulation* simulation, NodeId id, std::string name, std::function<void()> main,
                 const StreamOptions& streams, Ending ending)
    : Host(simulation, id, std::move(name)),
      main_(std::move(main)),
      ending_(ending),
      kernel_(new Kernel{StreamStack(simulation, id, streams)}) {
  processes[{simulation, actor_}] = this;
}

Process::~Process() {
  if (ending_ == Ending::kUnwind) Discard();
  if (life_ != nullptr) Process::StopProcess();
  processes.erase({simulation_, actor_});
}

void Process::Discard() {
  kernel_->streams.OnPowerCut();
  disk_.set_sync_observer(nullptr);
  if (running()) KillProcess();
}

StreamStack& Process::stream_stack() { return kernel_->streams; }

void Process::EnterEvent(Simulation* simulation) { running_simulation = simulation; }

Process* Process::Current() {
  if (running_process != nullptr) return running_process;
  if (running_simulation == nullptr) return nullptr;
  const auto found = processes.find({running_simulation, running_simulation->queue().running()});
  return found == processes.end() ? nullptr : found->second;
}

bool Process::serves() const { return life_ != nullptr && life_->serves; }

Streams& Process::streams() { return *life_->streams; }

bool Process::ended() const {
  return ending_ == Ending::kUnwind &&
         (life_ == nullptr || simulation_->queue().life(actor_) != life_->number);
}

void Process::StartProcess() {
  life_ = new Life;
  life_->number = simulation_->queue().life(actor_);
  static Life* newest = nullptr;
  if (ending_ == Ending::kAbandon) life_->previous = std::exchange(newest, life_);
  kernel_->streams.Open(actor_);
  life_->streams = kernel_->streams.NewStreams(&executor());
  if (main_ == nullptr) return;
  Spawn([this] {
    main_();
    if (ended()) return;
    life_->serves = true;
    simulation_->Notify(node_, NodeChange::kServes);
  });
}

void Process::StopProcess() {
  kernel_->streams.OnProcessKilled();
  if (ending_ == Ending::kAbandon) {
    for (Task& task : std::exchange(life_, nullptr)->tasks) {
      task.fiber->Abandon();
      spare_stacks.push_back(task.fiber->TakeStack());
    }
    return;
  }
  CHECK_MSG(life_->current == nullptr, name() + " was ended from one of its own fibers");
  simulation_->WatchEvents(this, nullptr);
  life_->waiting.clear();
  std::exchange(life_->timers, {}).clear();
  life_->streams->Close();
  // A fiber may use the stack of the older fiber that has started it.
  while (!life_->tasks.empty()) Unwind(&life_->tasks.back());
  while (!life_->objects.empty()) {
    const std::shared_ptr<void> newest = std::move(life_->objects.back().second);
    life_->objects.pop_back();
  }
  delete std::exchange(life_, nullptr);
}

void Process::Unwind(const void* fiber) {
  if (life_ == nullptr) return;
  const auto is_fiber = [fiber](const Task& task) { return &task == fiber; };
  const auto task = std::ranges::find_if(life_->tasks, is_fiber);
  if (task == life_->tasks.end() || task->active) return;
  // An exception that reaches a noexcept function calls this handler, which gives up the fiber.
  const std::terminate_handler outer = std::set_terminate([] {
    if (running_process != nullptr && running_process->ended()) running_process->Yield();
    std::abort();
  });
  Resume(&*task);
  std::set_terminate(outer);
}

void Process::Crash() {
  kernel_->streams.OnPowerCut();
  Host::Crash();
}

TimerId Process::After(Duration delay, absl::AnyInvocable<void()> work) {
  if (life_ == nullptr || ended()) return {};
  const auto id = std::make_shared<TimerId>();
  *id = executor().After(delay, [this, id] { FireTimer(*id); });
  life_->timers[*id] = std::move(work);
  return *id;
}

bool Process::GivesWay() { return simulation_->thorough() && Draw(kFiberSwitch).Chance({1, 2}); }

void Process::FireTimer(TimerId timer) {
  if (!life_->timers.contains(timer)) return;  // An earlier fiber has cancelled the timer.
  if (!GivesWay()) return RunOnFiber(std::move(life_->timers.extract(timer).mapped()));
  executor().Post([this, timer] { FireTimer(timer); });
}

void Process::ResumeInTurn(Task* task) {
  if (!GivesWay()) return Resume(task);
  task->resumption = executor().After({}, [this, task] { ResumeInTurn(task); });
}

void Process::MaybePreempt() {
  if (!simulation_->thorough() || ending_ != Ending::kAbandon || !CanBlock()) return;
  // Some races need many switches, and others need one fiber to get far while another is paused.
  constexpr uint64_t kOneIn[] = {2, 8, 32, 128};
  const uint64_t one_in = kOneIn[SubSeed(simulation_->seed(), kFiberSwitch) % std::size(kOneIn)];
  RandomStream random = Draw(kFiberSwitch);
  if (random.Chance({1, one_in})) Sleep(random.Between({}, Milliseconds(1)));
}

void Process::Every(Duration interval, absl::AnyInvocable<void()> work) {
  Spawn([this, interval, work = std::move(work)]() mutable {
    for (;;) {
      Sleep(interval);
      work();
    }
  });
}

void Process::Cancel(TimerId timer) {
  if (life_ != nullptr && life_->timers.erase(timer) > 0) executor().Cancel(timer);
}

void Process::RunOnFiber(absl::AnyInvocable<void()> work) {
  FiberStackPtr stack;
  if (!spare_stacks.empty()) {
    stack = std::move(spare_stacks.back());
    spare_stacks.pop_back();
  }
  Task& task = life_->tasks.emplace_back();
  task.position = std::prev(life_->tasks.end());
  if (ending_ == Ending::kAbandon) {
    task.fiber = std::make_unique<Fiber>(std::move(stack), std::move(work));
  } else {
    auto body = [this, &task, work = std::move(work)]() mutable {
      EnterFiber(&task);
      const absl::Cleanup leave = [&] { LeaveFiber(&task); };
      std::exchange(work, nullptr)();  // The captures are destroyed on the fiber, and so may block.
    };
    task.fiber = std::make_unique<Fiber>(std::move(stack), std::move(body));
  }
  Resume(&task);
}

void Process::Resume(Task* task) {
  Task* const outer = std::exchange(life_->current, task);
  task->active = true;
  std::exception_ptr thrown;
  task->exceptions.SwapWithThread();
  try {
    task->fiber->Resume();
  } catch (...) {
    thrown = std::current_exception();
  }
  task->exceptions.SwapWithThread();
  task->active = false;
  life_->current = outer;
  if (ended()) {
    thrown = nullptr;  // Nothing that a process does after its end is reported.
    if (!task->fiber->done()) AbandonAndLeak(*task->fiber);
  }
  if (thrown != nullptr && ending_ == Ending::kAbandon) std::rethrow_exception(thrown);
  if (task->fiber->done()) {
    spare_stacks.push_back(task->fiber->TakeStack());
    life_->tasks.erase(task->position);
  } else if (task->failed_check.has_value()) {
    try {
      internal_check::FailWith(task->failed_check->message);
    } catch (CheckFailed& failed) {
      failed.stack = task->failed_check->stack;  // The CHECK has failed on the fiber's stack.
      throw;
    }
  }
  if (thrown != nullptr) std::rethrow_exception(thrown);
}

void Process::EnterFiber(Task* task) {
  task->outer_process = std::exchange(running_process, this);
  task->outer_handler = SetCheckFailureHandler(&Process::OnCheckFailure);
  // The default handler aborts, and the stack of the fiber then shows the cause.
  if (task->outer_handler == nullptr && !ended()) SetCheckFailureHandler(nullptr);
}

void Process::LeaveFiber(Task* task) {
  running_process = task->outer_process;
  SetCheckFailureHandler(task->outer_handler);
}

// An exception on the fiber might never arrive, because a destructor on its way may wait for
// another fiber. So the fiber stops here until the process ends.
void Process::OnCheckFailure(const std::string& message) {
  Process& process = *running_process;
  if (!process.ended()) {
    process.life_->current->failed_check = CheckFailed{message};
    process.Yield();
  }
  throw ProcessEnded();
}

void Process::Yield() {
  Task* const task = life_->current;
  if (ending_ == Ending::kAbandon) return task->fiber->Pause();
  LeaveFiber(task);
  task->fiber->Pause();
  EnterFiber(task);
}

void Process::Interrupt() {
  if (!CanBlock()) return;
  if (std::uncaught_exceptions() == 0) throw ProcessEnded();
  // A destructor that waits in a loop would never end, so its fiber is given up.
  constexpr uint32_t kSkippedWaitsMax = 10'000;
  if (++life_->current->skipped_waits > kSkippedWaitsMax) Yield();
}

bool Process::CanBlock() const {
  return Current() == this && life_ != nullptr && life_->current != nullptr;
}

const void* Process::fiber_id() const { return life_ == nullptr ? nullptr : life_->current; }

void Process::Sleep(Duration length) {
  if (!ended()) {
    RequireFiber(*this, ending_);
    Task* const task = life_->current;
    if (length != kForever)
      task->resumption = executor().After(length, [this, task] { ResumeInTurn(task); });
    Yield();
  }
  if (ended()) Interrupt();
}

void Process::Suspend() {
  if (ended()) return;
  RequireFiber(*this, ending_);
  Yield();
}

void Process::Wake(const void* fiber, Duration delay) {
  if (life_ == nullptr) return;
  Task* const task = static_cast<Task*>(const_cast<void*>(fiber));
  executor().After(delay, [this, task] { ResumeInTurn(task); });
}

bool Process::WaitUntil(absl::FunctionRef<bool()> condition, Duration timeout) {
  if (ended()) {
    Interrupt();
    return false;
  }
  RequireFiber(*this, ending_);
  if (ending_ == Ending::kUnwind && !std::exchange(life_->watches_events, true))
    simulation_->WatchEvents(this, [this] { WakeFibers(); });
  Task* const task = life_->current;
  const Instant deadline = timeout == kForever ? Instant() : clock_->Now() + timeout;
  // Another fiber may make the condition false again between the wake-up and its event.
  while (!condition()) {
    if (timeout != kForever && clock_->Now() >= deadline) return false;
    task->condition = &condition;
    task->resumption = {};
    life_->waiting.push_back(task);
    Sleep(timeout == kForever ? kForever : deadline - clock_->Now());
    if (ended()) return false;
    if (std::exchange(task->condition, nullptr) != nullptr) std::erase(life_->waiting, task);
  }
  return true;
}

void Process::WakeFibers() {
  if (life_ == nullptr || life_->waiting.empty()) return;
  std::erase_if(life_->waiting, [this](Task* task) {
    if (!(*task->condition)()) return false;
    task->condition = nullptr;
    executor().Cancel(task->resumption);
    executor().Post([this, task] { ResumeInTurn(task); });
    return true;
  });
}

void Process::Exit(const std::string& why) {
  if (ended()) return Interrupt();
  if (life_ == nullptr) return;
  simulation_->Exit(node_, why, /*refused=*/!serves());
  simulation_->queue().Pause(actor_);  // No other event of the process may run before its end.
  if (CanBlock()) Sleep(kForever);
}

RandomStream Process::Draw(const char* purpose) {
  const Purpose named(purpose);
  return simulation_->decisions().At(
      named, kernel_->moments[named.number].Next(actor_.value(), simulation_->now()), actor_);
}

// The pause comes after the acquisition, so that fibers get the lock in the order of their calls.
void Mutex::lock() {
  Acquire();
  Process::Current()->MaybePreempt();
}

void Mutex::unlock() {
  Release();
  if (Process* const process = Process::Current()) process->MaybePreempt();
}

void Mutex::Acquire() {
  Process* const process = Process::Current();
  if (process == nullptr) Die("misuse", "a Mutex was locked outside a process");
  if (holder_ != nullptr && holder_ == process->fiber_id())
    Die("misuse", "a fiber locks a Mutex that it already holds");
  const uint64_t ticket = next_++;
  if (ticket != serving_) process->WaitUntil([&] { return ticket == serving_; });
  holder_ = process->fiber_id();
}

void Process::KeepAs(std::type_index type, std::shared_ptr<void> object) {
  life_->objects.emplace_back(type, std::move(object));
}

void* Process::FindAs(std::type_index type) const {
  if (life_ == nullptr) return nullptr;
  for (auto kept = life_->objects.rbegin(); kept != life_->objects.rend(); ++kept) {
    if (kept->first == type) return kept->second.get();
  }
  return nullptr;
}

namespace {

Process& Caller() {
  if (Process::Current() == nullptr) Die("misuse", "a stream was used outside a process");
  return *Process::Current();
}

template <typename T, typename Start>
T AwaitOrReset(Stream& stream, Duration timeout, Start start) {
  std::optional<T> result;
  start([&result](T value) { result = std::move(value); });
  const auto has_ended = [&result] { return result.has_value(); };
  if (Caller().WaitUntil(has_ended, timeout)) return *std::move(result);
  stream.Reset();
  Caller().WaitUntil(has_ended);  // The completion refers to this frame.
  return absl::DeadlineExceededError("the stream has timed out");
}

}  // namespace

absl::StatusOr<std::unique_ptr<Stream>> Connect(NodeId node, uint16_t port) {
  std::string address = Caller().simulation().addresses().AddressOf(node);
  if (address.empty()) address = DefaultAddress(node);
  std::unique_ptr<Pending> attempt;
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>([&](auto done) {
    attempt = Caller().streams().Connect({address, port}, done);
  });
}

absl::StatusOr<std::unique_ptr<Stream>> Accept(Listener& listener) {
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>(
      [&](auto done) { listener.Accept(done); });
}

absl::StatusOr<std::string> Read(Stream& stream, size_t max_bytes, Duration timeout) {
  constexpr size_t kBufferBytesMax = 64 << 10;
  std::string buffer(std::min(max_bytes, kBufferBytesMax), '\0');
  const auto bytes = AwaitOrReset<absl::StatusOr<size_t>>(
      stream, timeout, [&](auto done) { stream.Read(buffer, done); });
  if (!bytes.ok()) return bytes.status();
  return buffer.substr(0, *bytes);
}

absl::Status Write(Stream& stream, std::string bytes, Duration timeout) {
  Process& caller = Caller();
  const Instant begin = caller.clock().Now();
  for (std::string_view rest = bytes; !rest.empty();) {
    ASSIGN_OR_RETURN(const size_t written, stream.TryWrite(rest));
    rest.remove_prefix(written);
    if (written > 0) continue;
    const Duration left = timeout == kForever ? kForever : timeout - (caller.clock().Now() - begin);
    RETURN_IF_ERROR(
        AwaitOrReset<absl::Status>(stream, left, [&](auto done) { stream.WaitWritable(done); }));
  }
  return absl::OkStatus();
}

}  // namespace paxsim
