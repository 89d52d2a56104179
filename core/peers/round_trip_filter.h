// Tells a lasting delay, such as a long link or a standing queue, from a single stall. The estimate
// is the shorter of the last two round trips that did not overlap. So it falls with the first fast
// answer, and a stall does not raise it, however many answers the stall has delayed.
#ifndef PAXOSSTORE_CORE_PEERS_ROUND_TRIP_FILTER_H_
#define PAXOSSTORE_CORE_PEERS_ROUND_TRIP_FILTER_H_

#include <algorithm>
#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore {

class RoundTripFilter {
 public:
  // Records that a message that was sent at `sent_at` has been answered `now`.
  void Note(Instant sent_at, Instant now) {
    const Duration took = now - sent_at;
    if (samples_ > 0 && sent_at < sampled_at_) {
      newest_ = std::min(newest_, took);
      return;
    }
    previous_ = newest_;
    newest_ = took;
    sampled_at_ = now;
    base_ = samples_++ == 0 ? took : std::min(took, base_ + (estimate() - base_) / 256);
  }

  // Returns the lasting round-trip time, or zero if there are fewer than two samples.
  Duration estimate() const { return std::min(newest_, previous_); }
  Duration newest() const { return newest_; }
  // Returns the round-trip time without queues. It is the shortest sample, but rises slowly towards
  // the estimate, because a link may become longer.
  Duration base() const { return base_; }
  uint64_t samples() const { return samples_; }
  Instant sampled_at() const { return sampled_at_; }

 private:
  Duration newest_, previous_, base_;
  uint64_t samples_ = 0;
  Instant sampled_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_ROUND_TRIP_FILTER_H_
