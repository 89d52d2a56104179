#include "core/replica/context/repair_share.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {
namespace {

// The pause before a step lets the shard see the requests that arrived during the previous one.
constexpr Duration kBeforeRepairStep = Microseconds(10);
// Short steps may follow each other at once until the clients are owed this much time.
constexpr Duration kOwedWithoutPause = Microseconds(200);
// A shard counts as unused once it has done nothing for clients for this long.
constexpr Duration kUnusedAfter = Microseconds(500);
// A longer step counts as this long, because a stall of the process looks like a long step.
constexpr Duration kRepairStepMax = Milliseconds(20);
// If repair has waited longer than its share requires, it makes up for at most this much of that
// time. This bounds the number of steps that run in a row.
constexpr Duration kRepairCreditMax = Milliseconds(40);

}  // namespace

RepairShare::Meter::Meter(RepairShare* share) : share_(share) {
  if (share_->meters_++ == 0) share_->metered_since_ = share_->core_->Now();
}

RepairShare::Meter::~Meter() {
  if (--share_->meters_ > 0) return;
  // A simulated clock stands still during a task, so the declared cost takes its place.
  const Duration measured = share_->core_->Now() - share_->metered_since_;
  share_->Charge(measured > Duration() ? measured : cost_.spent());
}

void RepairShare::Run(Work step) {
  steps_.push_back(std::move(step));
  if (std::exchange(is_active_, true)) return;
  due_at_ = std::max(due_at_, core_->Now());
  Arm(kBeforeRepairStep);
}

void RepairShare::RunAfterObjects(uint64_t objects, Work step) {
  const Duration wait =
      Seconds(1) * static_cast<int64_t>(objects) / std::max(core_->options.inventory_rate, 1u);
  if (wait <= kBeforeRepairStep) return Run(std::move(step));
  core_->seam.executor->After(
      wait, core_->Guarded([this, later = std::move(step)]() mutable { Run(std::move(later)); }));
}

bool RepairShare::MayRunNow() const {
  return !is_active_ && due_at_ <= core_->Now() + kOwedWithoutPause;
}

void RepairShare::Arm(Duration delay) {
  core_->seam.executor->After(delay, [this, alive = core_->alive] {
    if (*alive && !core_->failed) OnTimer();
  });
}

void RepairShare::OnTimer() {
  const Instant now = core_->Now();
  if (std::exchange(has_served_client_, false) && !PLANTED_BUG(kRepairIgnoresClients))
    unused_at_ = now + kUnusedAfter;
  if (PLANTED_BUG(kRepairSlowForNobody)) unused_at_ = due_at_;
  const Instant start = MUTATE(kRepairStarves, std::min(due_at_, unused_at_), unused_at_);
  if (now < start) {
    if (!std::exchange(has_waited_, true)) {
      ++core_->stats.repairs_slowed;
      DECISION(kWholeNode, "delays a step of repair for its clients by up to {}", due_at_ - now);
    }
    return Arm(start - now);
  }
  has_waited_ = false;
  due_at_ = std::clamp(due_at_, now - kRepairCreditMax, now);
  // The end of a turn hands results to clients, whose callbacks may destroy the shard.
  const std::shared_ptr<bool> alive = core_->alive;
  for (bool has_credit = true; has_credit && !steps_.empty();) {
    RunFirst();
    if (!*alive || core_->failed) return;
    // Without a clock that advances, nothing would bound the duration of this loop.
    has_credit = due_at_ <= now && now < core_->Now();
  }
  is_active_ = !steps_.empty();
  if (is_active_) Arm(kBeforeRepairStep);
}

void RepairShare::RunFirst() {
  const Turn turn(core_);
  const Meter meter(this);
  Work step = std::move(steps_.front());
  steps_.pop_front();
  std::move(step)();
}

void RepairShare::Charge(Duration work) {
  const auto with_pause = [this](Duration time) {
    return time * 100 / int64_t{core_->options.repair_share_percent};
  };
  if (!is_active_) due_at_ = std::max(due_at_, metered_since_);
  due_at_ = std::min(due_at_ + with_pause(work), metered_since_ + with_pause(kRepairStepMax));
}

}  // namespace paxosstore
