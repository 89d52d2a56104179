#include "sim/lib/system/sim_system.h"

#include <paxsim/computer.h>
#include <paxsim/runtime/system.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <memory>
#include <utility>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "sim/lib/streams/stream_stack.h"

namespace paxsim {

// An event loop of a simulated process. Its callbacks are ordinary events of the process, and do
// not run on fibers. Run only blocks its thread until Stop.
//
// All posted work waits in one queue, as in a real loop. Work from another thread of the process is
// delayed by purposes::kThreadDelay, and later work waits behind it.
class SimLoop : public EventLoop {
 public:
  // Creates a loop of the latest process of `stack`. The loop may outlive the process and its
  // machine, and does nothing then. The simulator may call all functions except Run.
  SimLoop(std::shared_ptr<Scheduler> scheduler, StreamStack* stack);
  ~SimLoop() override { Close(); }

  void Post(Work work) override;
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override;
  void Run() override;
  void Stop() override;
  Streams& streams() override { return *streams_; }

  // Destroys all waiting and later work and completions without running them.
  void Close();

 private:
  // One piece of work. Its id is a sequence number, followed by kSlotBits bits of the slot's index.
  struct Slot {
    Work work;
    uint64_t id = 0;  // 0 if the slot is free
    TimerId event;
  };
  // The state of Run, which may still return after the loop has been destroyed.
  struct Runner {
    const void* fiber = nullptr;  // the thread that is in Run
    bool stopped = false;
  };
  static constexpr int kSlotBits = 24;

  bool open() const { return !closed_ && scheduler_->alive(); }
  bool running() const { return runner_->fiber != nullptr && !runner_->stopped; }
  // Returns how long the loop takes to react to the caller.
  Duration DelayFromCaller();
  void CheckCallerIsNoOtherLoop() const {
    CHECK_MSG(scheduler_->current == nullptr || scheduler_->current == this || !running(),
              "a loop has used a timer of another running loop, which is a data race; use Post");
  }
  Slot& Add(Work work);
  // Returns the slot of `id`, or null if that work has run or has been dropped.
  Slot* Find(uint64_t id);
  Work Release(Slot& slot);
  void OnDue(uint64_t id);
  // Schedules the oldest work that became due while the loop was not running, if there is any.
  void CatchUp();
  void Execute(uint64_t id);

  const std::shared_ptr<Scheduler> scheduler_;
  const std::shared_ptr<Runner> runner_ = std::make_shared<Runner>();
  const std::unique_ptr<ProcessStreams> streams_;
  std::vector<Slot> slots_;
  std::vector<uint32_t> free_slots_;
  uint64_t sequence_ = 0;
  std::deque<uint64_t> overdue_;  // the ids of the work whose time has passed, in order
  TimerId catch_up_;              // the event that runs the first of overdue_
  Instant last_post_;             // the virtual time at which the newest posted work is due
  bool closed_ = false;
};

SimLoop::SimLoop(std::shared_ptr<Scheduler> scheduler, StreamStack* stack)
    : scheduler_(std::move(scheduler)), streams_(stack->NewStreams(this)) {
  if (scheduler_->alive()) scheduler_->loops.push_back(this);
}

void SimLoop::Close() {
  if (open()) {
    EventQueue& queue = scheduler_->process->simulation().queue();
    for (const Slot& slot : slots_) queue.Cancel(slot.event);
    queue.Cancel(catch_up_);
  }
  closed_ = true;
  std::erase(scheduler_->loops, this);
  // The work and the completions may own this loop, so no member is used after their destruction.
  const std::vector<Slot> dropped = std::exchange(slots_, {});
  streams_->Close();
}

Duration SimLoop::DelayFromCaller() {
  const bool from_other_thread = scheduler_->current != nullptr
                                     ? scheduler_->current != this
                                     : scheduler_->process->fiber_id() != nullptr;
  return from_other_thread && running() ? scheduler_->DrawDelay() : Duration();
}

void SimLoop::Post(Work work) {
  if (!open()) return;
  EventQueue& queue = scheduler_->process->simulation().queue();
  last_post_ = std::max(last_post_, queue.now() + DelayFromCaller());
  Slot& slot = Add(std::move(work));
  slot.event = queue.Schedule(last_post_, scheduler_->process->actor(), EventKind::kPost,
                              [this, id = slot.id] { OnDue(id); });
}

TimerId SimLoop::After(Duration delay, Work work) {
  if (!open()) return TimerId(~uint64_t{0});
  CheckCallerIsNoOtherLoop();
  constexpr Duration kDelayMax = Seconds(1'000'000'000);  // A longer one could overflow the time.
  Slot& slot = Add(std::move(work));
  slot.event = scheduler_->process->executor().After(std::min(delay, kDelayMax),
                                                     [this, id = slot.id] { OnDue(id); });
  return TimerId(slot.id);
}

void SimLoop::Cancel(TimerId timer) {
  Slot* const slot = Find(timer.value());
  if (slot == nullptr) return;
  if (open()) {
    CheckCallerIsNoOtherLoop();
    scheduler_->process->simulation().queue().Cancel(slot->event);
  }
  Release(*slot);
}

void SimLoop::Run() {
  ::paxsim::Process* const process = scheduler_->process;
  if (process == nullptr) return;
  if (process->ended()) return process->Sleep({});  // This unwinds the calling thread.
  CHECK_MSG(process->CanBlock(), "EventLoop::Run was called outside a thread of its process");
  CHECK_MSG(runner_->fiber == nullptr, "EventLoop::Run was called on a loop that is running");
  const std::shared_ptr<Runner> runner = runner_;
  if (!runner->stopped) {
    runner->fiber = process->fiber_id();
    CatchUp();
    process->Sleep(::paxsim::kForever);
  }
  *runner = {};
}

void SimLoop::Stop() {
  if (!open()) return;
  if (running()) scheduler_->process->Wake(runner_->fiber, DelayFromCaller());
  runner_->stopped = true;
}

SimLoop::Slot& SimLoop::Add(Work work) {
  if (free_slots_.empty()) {
    CHECK_LT(slots_.size(), size_t{1} << kSlotBits);
    free_slots_.push_back(static_cast<uint32_t>(slots_.size()));
    slots_.emplace_back();
  }
  Slot& slot = slots_[free_slots_.back()];
  slot.work = std::move(work);
  slot.id = ++sequence_ << kSlotBits | free_slots_.back();
  free_slots_.pop_back();
  return slot;
}

SimLoop::Slot* SimLoop::Find(uint64_t id) {
  const uint64_t index = id & ((uint64_t{1} << kSlotBits) - 1);
  return id != 0 && index < slots_.size() && slots_[index].id == id ? &slots_[index] : nullptr;
}

Work SimLoop::Release(Slot& slot) {
  slot.id = 0;
  free_slots_.push_back(static_cast<uint32_t>(&slot - slots_.data()));
  return std::exchange(slot.work, nullptr);
}

void SimLoop::OnDue(uint64_t id) {
  if (running() && overdue_.empty()) return Execute(id);
  overdue_.push_back(id);
}

void SimLoop::CatchUp() {
  if (overdue_.empty() || catch_up_ != TimerId()) return;
  catch_up_ = scheduler_->process->executor().After({}, [this] {
    catch_up_ = {};
    if (!running()) return;
    const uint64_t id = overdue_.front();
    overdue_.pop_front();
    CatchUp();
    Execute(id);
  });
}

void SimLoop::Execute(uint64_t id) {
  Slot* const slot = Find(id);
  if (slot == nullptr) return;
  scheduler_->current = this;
  const absl::Cleanup leave = [scheduler = scheduler_.get()] { scheduler->current = nullptr; };
  Release (*slot)();
}

namespace {

class SeededRandom : public Random {
 public:
  explicit SeededRandom(RandomStream stream) : stream_(stream) {}
  uint64_t Next(Draw) override { return stream_.Next(); }

 private:
  RandomStream stream_;
};

// The result of System::WatchSignals. The process calls the signal handler while this object
// exists.
struct SignalWatch : Pending {
  std::shared_ptr<void> handler;
};

int ProcessIdOf(const ::paxsim::Process& process) {
  constexpr int kFirstId = 1000;
  return kFirstId + static_cast<int>(process.starts());
}

}  // namespace

bool SimConsole::Print(std::string_view text) {
  if (process_->ended()) return false;
  if (process_->simulation().io_errors(process_->id()).Fails(IoCall::kPrint)) return false;
  output_ += text;
  return true;
}

absl::StatusOr<std::string> SimConsole::Read(size_t length) {
  std::string bytes = input_.substr(0, length);
  input_.erase(0, length);
  return bytes;
}

bool SimConsole::PrintError(std::string_view text) {
  if (process_->ended()) return false;
  errors_ += text;
  if (on_log_ == nullptr) return true;
  for (size_t end; (end = errors_.find('\n', logged_)) != std::string::npos;) {
    const size_t begin = std::exchange(logged_, end + 1);
    on_log_(std::string_view(errors_).substr(begin, end - begin));
  }
  return true;
}

SimSystem::SimSystem(::paxsim::Process* process, StreamStack* stack, uint32_t processors,
                     std::map<std::string, std::string> environment,
                     std::function<void(std::string_view)> on_log)
    : process_(process),
      stack_(stack),
      processors_(processors),
      environment_(std::move(environment)),
      scheduler_(std::make_shared<Scheduler>(Scheduler{process})),
      files_(process, ProcessIdOf(*process)),
      console_(process, std::move(on_log)) {}

std::optional<std::string> SimSystem::Environment(const std::string& name) const {
  const auto found = environment_.find(name);
  if (found == environment_.end()) return std::nullopt;
  return found->second;
}

RandomStream SimSystem::NewStream() {
  const uint64_t machine =
      SubSeed(process_->simulation().seed(), "machine", process_->id().value());
  const uint64_t process = SubSeed(machine, "process", process_->starts());
  return RandomStream(SubSeed(process, "generator", generators_++), nullptr);
}

std::unique_ptr<Random> SimSystem::NewRandom() {
  return std::make_unique<SeededRandom>(NewStream());
}

void SimSystem::FillSecurely(std::span<char> bytes) {
  RandomStream stream = NewStream();
  for (char& byte : bytes) byte = static_cast<char>(stream.Next());
}

std::unique_ptr<EventLoop> SimSystem::NewLoop() {
  return std::make_unique<SimLoop>(scheduler_, stack_);
}

std::unique_ptr<Thread> SimSystem::StartThread(Work work) {
  return StartSimThread(scheduler_, std::move(work));
}

void SimSystem::Sleep(Duration length) { process_->Sleep(length); }

std::unique_ptr<Pending> SimSystem::WatchSignals(EventLoop& loop,
                                                 absl::AnyInvocable<void(Signal)> handler) {
  const auto entry = std::make_shared<SignalHandler>(SignalHandler{&loop, std::move(handler)});
  handlers_.push_back(entry);
  auto watch = std::make_unique<SignalWatch>();
  watch->handler = entry;
  return watch;
}

bool SimSystem::Deliver(Signal signal) {
  std::erase_if(handlers_, [](const auto& handler) { return handler.expired(); });
  for (const std::weak_ptr<SignalHandler>& weak : handlers_) {
    weak.lock()->loop->Post([weak, signal] {
      if (const std::shared_ptr<SignalHandler> handler = weak.lock()) handler->call(signal);
    });
  }
  return !handlers_.empty();
}

void SimSystem::CloseLoops() {
  while (!scheduler_->loops.empty()) scheduler_->loops.back()->Close();
}

int SimSystem::process_id() const { return ProcessIdOf(*process_); }

ProcessLimits SimSystem::limits() const {
  return {.processors = processors_, .memory_bytes = uint64_t{64} << 30, .open_files = 1 << 20};
}

ProcessUsage SimSystem::usage() const {
  constexpr uint64_t kResidentBytes = 32 << 20;
  return {kResidentBytes, kResidentBytes, {}, {}};
}

}  // namespace paxsim
