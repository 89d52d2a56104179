// Measures one round of one system in its own process, by phase.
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
  uint64_t batch = 100;  // keys put and synced together
  uint64_t gets = 1'000'000;
  uint64_t scans = 2'000;  // each reads `scan_keys` keys
  uint64_t scan_keys = 100;
  uint64_t seed = 1;
};

// Rates are per second; 0 if the system does not support the operation.
struct Measured {
  double put = 0;        // new keys, in random order
  double overwrite = 0;  // the same number of random keys
  double get = 0;        // random existing keys
  double absent = 0;     // random missing keys
  double scan = 0;       // keys read by scans of `scan_keys` from random places
  double whole_scan = 0;
  double reopen = 0;               // seconds
  double space = 0;                // file bytes per byte of live keys and values
  double write_amplification = 0;  // bytes written to the kernel per byte put
};

// `folder` must exist and be empty.
absl::StatusOr<Measured> Measure(const SystemKind& kind, const std::string& folder,
                                 const Load& load);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_ENGINES_MEASURE_H_
