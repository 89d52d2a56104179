// Measures the device itself: one write and one fdatasync after another, in zeroed space, without
// our code. Nothing above it can be faster.
#ifndef PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_
#define PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_

#include <cstddef>
#include <string>

#include "absl/status/statusor.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {

// Writes `bytes` at a time for `length`, to its own file in `folder`, which is removed afterwards.
absl::StatusOr<LatencyRecorder> MeasureRawSync(const std::string& folder, size_t bytes,
                                               Nanos length);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_
