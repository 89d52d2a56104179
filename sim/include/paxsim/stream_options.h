// The limits and timeouts of a machine's byte streams.
#ifndef PAXSIM_STREAM_OPTIONS_H_
#define PAXSIM_STREAM_OPTIONS_H_

#include <paxsim/runtime/time.h>
#include <paxsim/sim_random.h>

#include <cstddef>

namespace paxsim {

// All sizes and durations must be positive.
struct StreamOptions {
  size_t send_buffer_bytes = 64 << 10;     // limits the unacknowledged bytes of a connection
  size_t receive_buffer_bytes = 64 << 10;  // limits the unread bytes of a connection
  size_t segment_bytes = 8 << 10;          // limits the data in one segment
  // The number of connections of a port that may wait for Accept. Further attempts are ignored, so
  // their senders retry.
  size_t backlog = 128;
  // The delays between retransmissions, and between probes of a closed window.
  ExponentialBackoff retransmission = {Milliseconds(200), Seconds(3)};
  // A connection fails at the first retransmission after this time without an acknowledgement.
  Duration timeout = Seconds(30);
  // The probability that a Read returns only a random prefix of the available bytes.
  Ratio split = {1, 4};
};

}  // namespace paxsim

#endif  // PAXSIM_STREAM_OPTIONS_H_
