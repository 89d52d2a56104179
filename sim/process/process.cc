#include "sim/process/process.h"

#include <cxxabi.h>

#include <list>
#include <map>
#include <vector>

#include "core/base/check.h"
#include "core/base/fiber.h"
#include "sim/process/guard.h"
#include "sim/streams/stream_stack.h"

namespace paxsim {
namespace {

using paxosstore::Fiber;
using paxosstore::FiberStackPtr;

// The simulation whose event is running, or null. Only the thread that runs it sees it.
constinit thread_local Simulation* running_simulation = nullptr;
// All processes by their simulation and actor. The map is never iterated.
std::map<std::pair<const Simulation*, ActorId>, Process*> processes;
std::vector<FiberStackPtr> spare_stacks;

void RequireFiber(const Process& process) {
  if (process.CanBlock()) return;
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
  TimerId resumption;  // the event that resumes the fiber: its timeout, or its wake-up
};

struct Process::Life {
  std::list<Task> tasks;
  Task* current = nullptr;     // the fiber that is running
  std::vector<Task*> waiting;  // the fibers that wait for a condition
  // The work of the timers. The event queue would destroy it at a crash, which would run its
  // destructors.
  std::map<TimerId, absl::AnyInvocable<void()>> timers;
  std::vector<std::pair<std::type_index, void*>> objects;
  Streams* streams = nullptr;
  bool serves = false;
  Life* previous = nullptr;  // links all lives, so that leak checkers do not report them
};

struct Process::Kernel {
  StreamStack streams;
  std::map<uint32_t, Moments> moments = {};  // keyed by the number of the purpose
};

Process::Process(Simulation* simulation, NodeId id, std::string name, std::function<void()> main)
    : Host(simulation, id, std::move(name)),
      main_(std::move(main)),
      kernel_(new Kernel{StreamStack(simulation, id)}) {
  processes[{simulation, actor_}] = this;
}

Process::~Process() {
  if (life_ != nullptr) Process::StopProcess();
  processes.erase({simulation_, actor_});
}

void Process::EnterEvent(Simulation* simulation) { running_simulation = simulation; }

Process* Process::Current() {
  if (running_simulation == nullptr) return nullptr;
  const auto found = processes.find({running_simulation, running_simulation->queue().running()});
  return found == processes.end() ? nullptr : found->second;
}

bool Process::serves() const { return life_ != nullptr && life_->serves; }

Streams& Process::streams() { return *life_->streams; }

void Process::StartProcess() {
  static Life* newest = nullptr;
  life_ = new Life;
  life_->previous = std::exchange(newest, life_);
  life_->streams = &kernel_->streams.Open(actor_);
  Spawn([this] {
    main_();
    life_->serves = true;
    simulation_->Notify(node_, NodeChange::kServes);
  });
}

void Process::StopProcess() {
  for (Task& task : std::exchange(life_, nullptr)->tasks) {
    task.fiber->Abandon();
    spare_stacks.push_back(task.fiber->TakeStack());
  }
  kernel_->streams.OnProcessKilled();
}

void Process::Crash() {
  kernel_->streams.OnPowerCut();
  Host::Crash();
}

TimerId Process::After(Duration delay, absl::AnyInvocable<void()> work) {
  if (life_ == nullptr) return {};
  const auto id = std::make_shared<TimerId>();
  *id = executor().After(
      delay, [this, id] { RunOnFiber(std::move(life_->timers.extract(*id).mapped())); });
  life_->timers[*id] = std::move(work);
  return *id;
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
  task.fiber = std::make_unique<Fiber>(std::move(stack), std::move(work));
  Resume(&task);
}

void Process::Resume(Task* task) {
  life_->current = task;
  task->fiber->Resume();
  life_->current = nullptr;
  if (!task->fiber->done()) return;
  spare_stacks.push_back(task->fiber->TakeStack());
  life_->tasks.erase(task->position);
}

bool Process::CanBlock() const {
  return Current() == this && life_ != nullptr && life_->current != nullptr;
}

const void* Process::fiber_id() const { return life_ == nullptr ? nullptr : life_->current; }

void Process::Sleep(Duration length) {
  RequireFiber(*this);
  Task* const task = life_->current;
  if (length != kForever)
    task->resumption = executor().After(length, [this, task] { Resume(task); });
  task->exceptions.SwapWithThread();
  task->fiber->Pause();
  task->exceptions.SwapWithThread();
}

bool Process::WaitUntil(absl::FunctionRef<bool()> condition, Duration timeout) {
  RequireFiber(*this);
  Task* const task = life_->current;
  const Instant deadline = timeout == kForever ? Instant() : clock_->Now() + timeout;
  // Another fiber may make the condition false again between the wake-up and its event.
  while (!condition()) {
    if (timeout != kForever && clock_->Now() >= deadline) return false;
    task->condition = &condition;
    task->resumption = {};
    life_->waiting.push_back(task);
    Sleep(timeout == kForever ? kForever : deadline - clock_->Now());
    if (std::exchange(task->condition, nullptr) != nullptr) std::erase(life_->waiting, task);
  }
  return true;
}

void Process::WakeFibers() {
  if (life_ == nullptr) return;
  std::erase_if(life_->waiting, [this](Task* task) {
    if (!(*task->condition)()) return false;
    task->condition = nullptr;
    executor().Cancel(task->resumption);
    executor().Post([this, task] { Resume(task); });
    return true;
  });
}

void Process::Exit(const std::string& why) {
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

void Mutex::lock() {
  Process* const process = Process::Current();
  if (process == nullptr) Die("misuse", "a Mutex was locked outside a process");
  if (holder_ != nullptr && holder_ == process->fiber_id())
    Die("misuse", "a fiber locks a Mutex that it already holds");
  const uint64_t ticket = next_++;
  if (ticket != serving_) process->WaitUntil([&] { return ticket == serving_; });
  holder_ = process->fiber_id();
}

void Process::KeepAs(std::type_index type, void* object) {
  life_->objects.emplace_back(type, object);
}

void* Process::FindAs(std::type_index type) const {
  if (life_ == nullptr) return nullptr;
  for (auto kept = life_->objects.rbegin(); kept != life_->objects.rend(); ++kept) {
    if (kept->first == type) return kept->second;
  }
  return nullptr;
}

}  // namespace paxsim
