#include "net/server/admission.h"

#include <utility>

#include "core/base/threshold.h"

namespace paxosstore::net {

void Admission::Begin(Share& share, uint64_t bytes) {
  share.bytes += bytes;
  if (share.in_flight == 0 && ++busy_ == 1) ++busy_loops_;
  if (share.in_flight < kTurn) ++in_turns_;
  ++share.in_flight;
}

void Admission::End(Share& share, uint64_t bytes) {
  share.bytes -= bytes;
  --share.in_flight;
  if (share.in_flight < kTurn) --in_turns_;
  if (share.in_flight == 0 && --busy_ == 0) --busy_loops_;
  CallSoon();
}

bool Admission::IsUsedUp(const Share& share) const {
  const uint64_t sharers = busy_ * busy_loops_;
  return CROSSES(kBytesInFlight, share.bytes * sharers >= options_->in_flight_bytes_max) ||
         (share.in_flight >= kTurn && share.in_flight * sharers >= options_->in_flight_max);
}

// The wait of the first connection in the queue is a lagging signal: with it alone, the queue would
// grow to several times `wait_max` and then run empty. So the wait of a new arrival is estimated
// from the rate at which the first connection has advanced, if it started far enough back.
bool Admission::IsOverdue(Instant now) const {
  constexpr auto kTurnsToJudge = THRESHOLD(kAdmissionSamples, int64_t{32});
  if (line_.empty()) return false;
  const Waiting& first = line_.front();
  const Duration waited = now - first.since;
  if (waited < options_->wait_max / 2) return false;
  if (first.ahead < kTurnsToJudge) return waited > options_->wait_max;
  const bool may_hang = waited > options_->wait_max * 2;
  return may_hang || waited / first.ahead * std::ssize(line_) > options_->wait_max;
}

void Admission::Join(Instant now, Work turn) {
  line_.push_back({now, std::ssize(line_), std::move(turn)});
  CallSoon();
}

// With a long queue, admitting connections early gains nothing. Commands that run together share
// syncs and packets, so they are admitted in batches. The wait for capacity is short, because
// commands may stall.
//
// Capacity also becomes free when another loop goes idle. There is no notification of that, so a
// full loop polls.
void Admission::CallSoon() {
  if (line_.empty() || CROSSES(kCommandsInFlight, in_turns_ >= options_->in_flight_max)) return;
  const bool gathers =
      IsFull() || (IsLong() && in_turns_ * busy_loops_ > options_->in_flight_max / 2);
  if (call_ != TimerId() && (gathers || !gathering_)) return;
  executor_->Cancel(call_);
  gathering_ = gathers;
  call_ = executor_->After(gathers ? kGatherMax : Duration(), [this] {
    gathering_ = false;
    CallSome();
    call_ = TimerId();
    CallSoon();
  });
}

// A short queue is not admitted all at once, so that the other nodes can work on the first commands
// while this node reads the next ones.
void Admission::CallSome() {
  const uint64_t enough = IsLong() ? UINT64_MAX : in_turns_ + 4 * kTurn;
  while (!line_.empty() && !IsFull() && in_turns_ < enough) {
    Work turn = std::move(line_.front().turn);
    line_.pop_front();
    std::move(turn)();
  }
}

}  // namespace paxosstore::net
