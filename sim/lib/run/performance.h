// What a run has cost, and how long its clients have waited in virtual time.
#ifndef PAXOSSTORE_SIM_LIB_RUN_PERFORMANCE_H_
#define PAXOSSTORE_SIM_LIB_RUN_PERFORMANCE_H_

#include <cstdint>
#include <string>

#include "core/runtime/time.h"

namespace paxosstore::sim {

// The percentiles of the answered requests, from the first attempt of a client to the answer. All
// are zero if nothing was answered.
struct LatencySummary {
  Duration p50, p90, p99, max;
  Duration longest_gap;  // LatencyBound::gap_max defines a gap.
};

struct Performance {
  // The messages that were sent on all links, and their approximate size. With byte streams, each
  // segment is a message.
  uint64_t messages = 0, message_bytes = 0;
  uint64_t syncs = 0, disk_bytes = 0;  // the syncs and the written bytes of all disks
  LatencySummary latency = {};
};

// Formats a latency with microseconds, as in "0.612 ms".
std::string LatencyText(Duration latency);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_RUN_PERFORMANCE_H_
