#include "net/server/handshake_queue.h"

#include <algorithm>
#include <utility>

#include "core/base/cost.h"

namespace paxosstore::net {
namespace {

// Unused time accumulates up to this credit, so a slice takes at most half of it plus one step.
constexpr Duration kHandshakeCredit = Milliseconds(10);

}  // namespace

void HandshakeQueue::Add(Work step) {
  steps_.push_back(std::move(step));
  if (timer_ == TimerId()) ScheduleSlice();
}

void HandshakeQueue::ScheduleSlice() {
  timer_ =
      executor_->After(std::max(paid_until_ - clock_->Now(), Duration()), [this] { RunSlice(); });
}

void HandshakeQueue::RunSlice() {
  const Instant began = clock_->Now();
  const Instant paid_before = std::max(paid_until_, began - kHandshakeCredit);
  const CostMeter meter;
  do {
    Work step = std::move(steps_.front());
    steps_.pop_front();
    std::move(step)();
    // A real node measures the step, whose time depends on the node's private key. In the simulator
    // the clock stands still within an event, so the declared cost counts.
    paid_until_ = paid_before + std::max(clock_->Now() - began, meter.spent()) * 2;
  } while (!steps_.empty() && paid_until_ <= began);
  timer_ = TimerId();
  if (!steps_.empty()) ScheduleSlice();
}

}  // namespace paxosstore::net
