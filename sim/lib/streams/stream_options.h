// The limits and timeouts of a machine's byte streams.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_STREAM_OPTIONS_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_STREAM_OPTIONS_H_

#include <cstddef>

#include "core/runtime/backoff.h"
#include "core/runtime/time.h"
#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_STREAM_OPTIONS_H_
