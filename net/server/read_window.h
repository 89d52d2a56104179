// Estimates the size of the replies to the reads that a connection has in flight.
//
// A reply cannot be refused once its command has started, so a connection starts no further command
// while it expects too many bytes. Each pipeline begins with the assumption that replies are large.
// The estimate rises at once with a larger reply, and falls gradually with smaller ones.
#ifndef PAXOSSTORE_NET_SERVER_READ_WINDOW_H_
#define PAXOSSTORE_NET_SERVER_READ_WINDOW_H_

#include <algorithm>
#include <cstddef>

#include "core/base/threshold.h"

namespace paxosstore::net {

class ReadWindow {
 public:
  // The limit on the expected bytes of one connection.
  static constexpr size_t kBytesMax = size_t{32} << 20;
  // About this many reads of a pipeline may start before the first one is answered.
  static constexpr auto kFirstReads = THRESHOLD(kFirstReads, size_t{100});

  // Call this when commands arrive at a connection that has answered all earlier ones.
  void OnNewPipeline() { reply_bytes_ = std::max(reply_bytes_, kBytesMax / kFirstReads.value()); }
  void OnStarted() { ++reads_; }
  void OnAnswered(size_t bytes) {
    --reads_;
    reply_bytes_ = std::max(bytes, reply_bytes_ - reply_bytes_ / 16);
  }
  size_t expected_bytes() const { return reads_ * reply_bytes_; }

 private:
  size_t reads_ = 0;
  size_t reply_bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_READ_WINDOW_H_
