// Generates tokens, the cluster timestamps that date requests (RequestId::token), without a round
// trip: it advances the last token from the cluster by the local monotonic clock. Only liveness
// depends on its accuracy.
#ifndef PAXOSSTORE_CORE_MESSAGES_TOKEN_CLOCK_H_
#define PAXOSSTORE_CORE_MESSAGES_TOKEN_CLOCK_H_

#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore {

class TokenClock {
 public:
  // Records `token`, a timestamp in Unix microseconds that the cluster has issued at the local time
  // `now`. The value 0 means no token and is ignored.
  void Learn(uint64_t token, Instant now) {
    if (token == 0) return;
    token_ = token;
    learned_at_ = now;
  }

  // Returns the estimated cluster time at `now` in Unix microseconds, or 0 if Learn has not
  // supplied one yet. The estimate runs 0.1% slow, so that drift does not take it ahead of the
  // cluster.
  uint64_t At(Instant now) const {
    const auto elapsed_us = static_cast<uint64_t>((now - learned_at_).ns / 1000);
    return token_ == 0 ? 0 : token_ + elapsed_us - elapsed_us / 1000;
  }

 private:
  uint64_t token_ = 0;
  Instant learned_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_TOKEN_CLOCK_H_
