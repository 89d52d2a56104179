#include "net/server/admission.h"

#include <utility>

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
  return share.bytes * sharers >= options_->in_flight_bytes_max ||
         (share.in_flight >= kTurn && share.in_flight * sharers >= options_->in_flight_max);
}

// The wait of the first one comes too late as a measure: the line would grow to several times
// `wait_max`, and then run empty. So its way to the front tells how fast the line moves, if that
// was long enough to tell anything.
bool Admission::IsOverdue(Instant now) const {
  constexpr int64_t kTurnsToJudge = 32;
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

// Behind a long line nobody gains by an early start. Many commands at once share syncs and packets,
// so the node fills up in waves. It does not wait long for the room: commands may hang.
//
// Room also comes when another loop falls idle. Nobody tells of that, so a full loop looks again.
void Admission::CallSoon() {
  if (line_.empty() || in_turns_ >= options_->in_flight_max) return;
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

// Of a short line not all at once: the other nodes can work on the first commands while this one
// reads the next.
void Admission::CallSome() {
  const uint64_t enough = IsLong() ? UINT64_MAX : in_turns_ + 4 * kTurn;
  while (!line_.empty() && !IsFull() && in_turns_ < enough) {
    Work turn = std::move(line_.front().turn);
    line_.pop_front();
    std::move(turn)();
  }
}

}  // namespace paxosstore::net
