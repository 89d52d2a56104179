// The counters of a shard's transport since its start.
#ifndef PAXOSSTORE_NET_TRANSPORT_STATS_H_
#define PAXOSSTORE_NET_TRANSPORT_STATS_H_

#include <cstdint>

#include "core/base/imports.h"

namespace paxosstore::net {

struct TransportStats {
  uint64_t messages_sent = 0, messages_received = 0;
  uint64_t bytes_sent = 0, bytes_received = 0;
  // The numbers of write and read system calls that transferred bytes.
  uint64_t writes = 0, reads = 0;
  uint64_t connects = 0;  // handshakes completed, in either direction
  uint64_t refusals = 0;  // handshakes refused, by either side
  uint64_t damaged = 0;   // connections that were closed because of invalid bytes
  // The numbers of messages that were dropped because the peer was not connected, its send queue
  // was full, or the message was too long.
  uint64_t dropped_unconnected = 0, dropped_queue_full = 0, dropped_too_long = 0;
};

// The counters, with their names in INFO.
inline constexpr Counter<TransportStats> kTransportCounters[] = {
    {"peer_messages_sent", &TransportStats::messages_sent},
    {"peer_messages_received", &TransportStats::messages_received},
    {"peer_bytes_sent", &TransportStats::bytes_sent},
    {"peer_bytes_received", &TransportStats::bytes_received},
    {"peer_writes", &TransportStats::writes},
    {"peer_reads", &TransportStats::reads},
    {"peer_connects", &TransportStats::connects},
    {"peer_refusals", &TransportStats::refusals},
    {"peer_damaged_frames", &TransportStats::damaged},
    {"peer_dropped_unconnected", &TransportStats::dropped_unconnected},
    {"peer_dropped_queue_full", &TransportStats::dropped_queue_full},
    {"peer_dropped_too_long", &TransportStats::dropped_too_long},
};
static_assert(AreWhole(kTransportCounters));

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_STATS_H_
