// Runs one round of the engine benchmark on one key-value store, and measures each phase: puts,
// overwrites, gets, scans and reopening.
#ifndef PAXOSSTORE_TOOLS_BENCH_ENGINES_MEASURE_H_
#define PAXOSSTORE_TOOLS_BENCH_ENGINES_MEASURE_H_

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"
#include "tools/bench/engines/system.h"

namespace paxosstore::bench {

struct Load {
  uint64_t keys = 200'000;
  uint64_t value_bytes = 100;
  uint64_t batch = 100;  // The number of keys that are put and synced together.
  uint64_t gets = 1'000'000;
  uint64_t scans = 2'000;  // The number of scans. Each reads `scan_keys` keys.
  uint64_t scan_keys = 100;
  uint64_t seed = 1;
};

// The results of one round. A rate is 0 if the system does not support the operation.
struct Measured {
  double put = 0;        // Puts of new keys per second, in random order.
  double overwrite = 0;  // Puts of random existing keys per second.
  double get = 0;        // Gets of random existing keys per second.
  double absent = 0;     // Gets of random missing keys per second.
  double scan = 0;       // Keys read per second by short scans from random positions.
  double whole_scan = 0;
  double reopen = 0;               // The time to open the store again, in seconds.
  double space = 0;                // Bytes in files per byte of live keys and values.
  double write_amplification = 0;  // Bytes passed to write calls per byte of keys and values put.
};

// Runs `load` on a new system of this `kind` in `folder`, which must exist and be empty.
absl::StatusOr<Measured> Measure(const SystemKind& kind, const std::string& folder,
                                 const Load& load);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_ENGINES_MEASURE_H_
