#include "core/base/slices.h"

#include <paxsim/runtime/fiber.h>

#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kSliceCost = THRESHOLD(kSliceCost, paxsim::Milliseconds(1));
constexpr auto kUnslicedCost = THRESHOLD(kUnslicedCost, paxsim::Milliseconds(5));
constexpr auto kTaskCost = THRESHOLD(kTaskCost, paxsim::Milliseconds(5));
// A script can nest 200 calls of C functions with buffers of 8 KiB, so a task gets as much stack as
// a thread. Only the pages that it touches take memory.
constexpr size_t kTaskStackBytes = size_t{8} << 20;

// The stack of the task that finished last, which the next task reuses.
thread_local paxsim::FiberStackPtr spare_stack;

}  // namespace

struct SlicedTask::Running : paxsim::Fiber {
  using Fiber::Fiber;
};

paxsim::Duration UnslicedCostMax() {
  const bool is_unlimited = PLANTED_BUG(kWritesHoldThread) || PLANTED_BUG(kLongWriteStarves);
  return is_unlimited ? paxsim::Seconds(3600) : kUnslicedCost.value();
}

bool FillsTask(paxsim::Duration spent) { return spent >= kTaskCost; }

bool EndSlice() {
  if (WorkLimit::current_ == nullptr) return true;
  if (SlicedTask* const task = WorkLimit::current_->task_) task->running_->Pause();
  // A task is resumed under a new limit, which names no task if the task is being destroyed.
  WorkLimit& limit = *WorkLimit::current_;
  if (limit.task_ != nullptr) return true;
  limit.exceeded_ = true;
  limit.budget_ = {};
  return false;
}

SlicedTask::SlicedTask(absl::AnyInvocable<void() &&> work) : work_(std::move(work)) {}

SlicedTask::~SlicedTask() {
  if (running_ == nullptr || running_->done()) return;
  WorkLimit none(paxsim::Duration{});
  running_->Resume();
  spare_stack = running_->TakeStack();
}

bool SlicedTask::RunSlice() {
  if (running_ == nullptr) {
    if (spare_stack == nullptr) spare_stack = paxsim::NewFiberStack(kTaskStackBytes);
    running_ = std::make_unique<Running>(std::move(spare_stack), std::move(work_));
  }
  WorkLimit slice(kSliceCost.value());
  slice.task_ = this;
  running_->Resume();
  if (CROSSES(kSliceCost, !running_->done())) return true;
  spare_stack = running_->TakeStack();
  running_.reset();
  return false;
}

}  // namespace paxosstore
