// Decides which refused connections are worth a warning. Neither a node that retries every second
// nor a stranger that varies its bytes may fill the log.
#ifndef PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_
#define PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_

#include <algorithm>
#include <string>
#include <string_view>

namespace paxosstore::net {

class FaultLog {
 public:
  // So many warnings may come at once. After that there is one for each heartbeat interval.
  static constexpr int kBurst = 16;

  // False if the last warning said the same, or if there were too many.
  bool MayWarn(std::string_view fault) {
    if (fault == last_ || warnings_left_ == 0) return false;
    last_ = fault;
    --warnings_left_;
    return true;
  }
  // Call this at every heartbeat interval.
  void Tick() { warnings_left_ = std::min(warnings_left_ + 1, kBurst); }

 private:
  std::string last_;
  int warnings_left_ = kBurst;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_FAULT_LOG_H_
