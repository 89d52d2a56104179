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
    SubscriptionKind kind;
    std::string channel;
    std::string message;
  };
  struct Received {
    // True if some of the peer's messages were lost before those in `publications`.
    bool gap = false;
    std::vector<Publication> publications;
    // The acknowledgement to send to the peer after `publications` have been delivered.
    RelayAck ack;
  };

  // Processes the next chunk of the peer's pub/sub byte stream, and returns the published messages
  // that are now complete.
  Received Receive(const RelaySegment& segment);
  // Returns whether all messages have arrived that the peer had already published when it sent the
  // first segment that this inbox received of its stream.
  bool caught_up() const { return stream_ != 0 && next_ >= first_end_; }

 private:
  uint64_t stream_ = 0;
  // The offset in the peer's stream of the next byte that is expected.
  uint64_t next_ = 0;
  // The length of the peer's stream in bytes, as the first received segment reported it.
  uint64_t first_end_ = 0;
  // The length of the peer's stream in bytes, as the latest segment reported it.
  uint64_t last_end_ = 0;
  // The bytes received so far of a published message that is still incomplete.
  std::string partial_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_INBOX_H_
