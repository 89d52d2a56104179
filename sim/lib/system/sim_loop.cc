#include "sim/lib/system/sim_loop.h"

#include <algorithm>
#include <utility>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"

namespace paxsim {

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
  constexpr Duration kDelayMax = Seconds(1'000'000'000);  // A longer one could overflow the time.
  Slot& slot = Add(std::move(work));
  slot.event = scheduler_->process->executor().After(std::min(delay, kDelayMax),
                                                     [this, id = slot.id] { OnDue(id); });
  return TimerId(slot.id);
}

void SimLoop::Cancel(TimerId timer) {
  Slot* const slot = Find(timer.value());
  if (slot == nullptr) return;
  if (open()) scheduler_->process->simulation().queue().Cancel(slot->event);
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

}  // namespace paxsim
