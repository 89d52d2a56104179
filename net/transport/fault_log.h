// Decides which refused connections are worth a warning. Neither a node that retries every second
// nor an unknown client that sends varying garbage may flood the log.
#ifndef PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_
#define PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_

#include <algorithm>
#include <string>
#include <string_view>

namespace paxosstore::net {

class FaultLog {
 public:
  // This many warnings may be logged in a burst. After that, one is allowed per heartbeat interval.
  static constexpr int kBurst = 16;

  // Returns whether a warning about `fault` may be logged now, and if so counts it. Returns false
  // if `fault` repeats the last warning, or if the rate limit is reached.
  bool MayWarn(std::string_view fault) {
    if (fault == last_ || warnings_left_ == 0) return false;
    last_ = fault;
    --warnings_left_;
    return true;
  }
  // Allows one more warning, up to kBurst. Call this at every heartbeat interval.
  void Tick() { warnings_left_ = std::min(warnings_left_ + 1, kBurst); }

 private:
  std::string last_;
  int warnings_left_ = kBurst;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_
