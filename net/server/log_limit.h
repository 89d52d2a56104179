// Limits how often one kind of event is logged. Any thread may use it.
#ifndef PAXOSSTORE_NET_SERVER_LOG_LIMIT_H_
#define PAXOSSTORE_NET_SERVER_LOG_LIMIT_H_

#include <cstdint>
#include <mutex>
#include <utility>

#include "core/runtime/runtime.h"

namespace paxosstore::net {

class LogLimit {
 public:
  static constexpr Duration kInterval = Seconds(10);

  // Counts an event. Returns 0 if it must not be logged. Otherwise returns the number of events
  // that the log line represents: this one, and those suppressed since the previous line.
  uint64_t Count(Instant now) {
    const std::lock_guard lock(mutex_);
    ++events_;
    if (now < quiet_until_) return 0;
    quiet_until_ = now + kInterval;
    return std::exchange(events_, 0);
  }

 private:
  std::mutex mutex_;
  uint64_t events_ = 0;
  Instant quiet_until_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LOG_LIMIT_H_
