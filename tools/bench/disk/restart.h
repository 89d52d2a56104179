// Measures how long a start with many objects takes, with and without hint files.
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
  uint64_t heap_bytes = 0;  // of the open store
};

// Writes `objects` objects once to `folder`, which must exist and be empty. Then opens the store
// twice in each way and takes the shorter time. Data in the kernel's cache is not read from the
// disk.
absl::StatusOr<RestartTimes> MeasureRestart(const std::string& folder, uint32_t objects,
                                            size_t value_bytes);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_DISK_RESTART_H_
