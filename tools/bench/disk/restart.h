// Measures how long it takes to open a store with many objects, with and without hint files (the
// summaries of log segments that a starting node reads instead of the segments).
#ifndef PAXOSSTORE_TOOLS_BENCH_DISK_RESTART_H_
#define PAXOSSTORE_TOOLS_BENCH_DISK_RESTART_H_

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {

struct RestartTimes {
  Nanos from_hints = 0;
  Nanos from_segments = 0;
  uint64_t heap_bytes = 0;  // The heap memory that the process uses while the store is open.
};

// Writes `objects` objects to a new store in `folder`, which must exist and be empty. Then opens
// the store twice with hint files and twice without, and returns the shorter time of each pair. The
// kernel's page cache is not dropped in between.
absl::StatusOr<RestartTimes> MeasureRestart(const std::string& folder, uint32_t objects,
                                            size_t value_bytes);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_DISK_RESTART_H_
