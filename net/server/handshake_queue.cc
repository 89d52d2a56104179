#include "net/server/handshake_queue.h"

#include <algorithm>
#include <utility>

#include "core/base/cost.h"

namespace paxosstore::net {
namespace {

// Unused time accumulates up to this credit, so a slice takes at most half of it plus one step.
constexpr Duration kHandshakeCredit = Milliseconds(10);

}  // namespace

void HandshakeQueue::Add(const std::string& address, bool is_first, Work step) {
  const auto [client, is_new] = steps_.try_emplace(address);
  std::deque<Work>& steps = client->second;
  steps.insert(is_first ? steps.end() : steps.begin(), std::move(step));
  if (is_new) turns_.push_back(client);
  if (timer_ == TimerId()) ScheduleSlice();
}

Work HandshakeQueue::TakeNext() {
  const auto client = turns_.front();
  turns_.pop_front();
  Work step = std::move(client->second.front());
  client->second.pop_front();
  if (client->second.empty()) {
    steps_.erase(client);
  } else {
    turns_.push_back(client);
  }
  return step;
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
    TakeNext()();
    // A real node measures the step, whose time depends on the node's private key. In the simulator
    // the clock stands still within an event, so the declared cost counts.
    paid_until_ = paid_before + std::max(clock_->Now() - began, meter.spent()) * 2;
  } while (!steps_.empty() && paid_until_ <= began);
  timer_ = TimerId();
  if (!steps_.empty()) ScheduleSlice();
}

}  // namespace paxosstore::net
