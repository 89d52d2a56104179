#include "net/server/admission.h"

#include <utility>

namespace paxosstore::net {

void Admission::Begin(Share& share) {
  if (share.in_flight == 0 && ++busy_ == 1) ++busy_loops_;
  if (share.in_flight < kTurn) ++in_turns_;
  ++share.in_flight;
}

void Admission::End(Share& share) {
  --share.in_flight;
  if (share.in_flight < kTurn) --in_turns_;
  if (share.in_flight == 0 && --busy_ == 0) --busy_loops_;
  CallSoon();
}

bool Admission::IsUsedUp(const Share& share) const {
  return share.in_flight >= kTurn &&
         share.in_flight * busy_ * busy_loops_ >= options_->in_flight_max;
}

bool Admission::IsOverdue(Instant now) const {
  return !line_.empty() && now - line_.front().since > options_->wait_max;
}

void Admission::Join(Instant now, Work turn) { line_.push_back({now, std::move(turn)}); }

void Admission::CallSoon() {
  if (line_.empty() || IsFull() || call_ != TimerId()) return;
  call_ = executor_->After(Duration(), [this] {
    CallSome();
    call_ = TimerId();
    CallSoon();
  });
}

// Not all at once: the other nodes can work on the first commands while this one reads the next.
void Admission::CallSome() {
  const uint64_t enough = in_turns_ + 4 * kTurn;
  while (!line_.empty() && !IsFull() && in_turns_ < enough) {
    Work turn = std::move(line_.front().turn);
    line_.pop_front();
    std::move(turn)();
  }
}

}  // namespace paxosstore::net
