// Measures the raw device as a baseline for the store: a loop of one write and one fdatasync, on a
// file that was filled with zeros beforehand.
#ifndef PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_
#define PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_

#include <cstddef>
#include <string>

#include "absl/status/statusor.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {

// Writes and syncs `bytes` bytes at a time for the duration `length`, and returns the latencies.
// Uses a temporary file in `folder`.
absl::StatusOr<LatencyRecorder> MeasureRawSync(const std::string& folder, size_t bytes,
                                               Nanos length);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_DISK_RAW_SYNC_H_
