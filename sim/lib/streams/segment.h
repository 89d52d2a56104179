// The messages that the two ends of a simulated connection exchange.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_SEGMENT_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_SEGMENT_H_

#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/stream.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <memory>
#include <string>

namespace paxsim {

// Identifies a socket of a machine; 0 means none. A machine never uses an id again, even after a
// power cut, so a late segment cannot be mistaken for one of a newer connection.
using SocketId = TypedId<struct SocketTag, uint64_t>;

// Sequence numbers count the bytes of one direction from 0. FIN takes one number, as in TCP.
struct Segment : DescribedPayload {
  enum class Kind : uint8_t {
    kSyn,
    kSynAck,
    kAck,
    kProbe,  // asks for an acknowledgement, in case the update of a closed window was lost
    kData,
    kFin,
    kReset,
  };

  std::string family() const override { return "stream"; }
  std::string text() const override;
  std::string contents() const override { return data; }
  uint64_t bytes() const override;
  // Returns the sequence number that follows this segment.
  uint64_t end() const { return sequence + data.size() + (kind == Kind::kFin ? 1 : 0); }

  // The two ends of the connection that a SYN opens.
  struct Route {
    Endpoint from, to;
  };

  Kind kind = Kind::kAck;
  SocketId source;
  SocketId destination;                // 0 in a SYN
  std::shared_ptr<const Route> route;  // set only in a SYN
  uint64_t sequence = 0;      // the sequence number of the first byte of `data`, or of the FIN
  uint64_t acknowledged = 0;  // the sender has received all lower sequence numbers
  uint64_t window_end = 0;    // the sender has room for all bytes with lower sequence numbers
  std::string data;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_SEGMENT_H_
