// The receiving side of the pub/sub relay for one peer. It turns the segments of the peer's stream
// (core/wire/relay_message.h) into publications, in their order and each at most once, and detects
// gaps. It does no I/O.
#ifndef PAXOSSTORE_NET_SERVER_INBOX_H_
#define PAXOSSTORE_NET_SERVER_INBOX_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/wire/relay_message.h"

namespace paxosstore::net {

class Inbox {
 public:
  struct Publication {
    std::string channel;
    std::string message;
  };
  struct Received {
    bool gap = false;  // publications are missing before these
    std::vector<Publication> publications;
    RelayAck ack;  // to send to the peer after the publications are delivered
  };

  // Returns the publications that this segment completes.
  Received Receive(const RelaySegment& segment);
  // Whether the backlog that the peer had at the stream's first segment has arrived completely.
  bool caught_up() const { return stream_ != 0 && next_ >= first_end_; }

 private:
  uint64_t stream_ = 0;
  uint64_t next_ = 0;       // the offset of the next byte that is expected
  uint64_t first_end_ = 0;  // RelaySegment::end of the stream's first segment
  uint64_t last_end_ = 0;   // RelaySegment::end of the stream's latest segment
  std::string partial_;     // the beginning of an incomplete record
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_INBOX_H_
