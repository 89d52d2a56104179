// A histogram of durations with fixed buckets, as Prometheus expects it. Recording allocates
// nothing.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_LATENCY_HISTOGRAM_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_LATENCY_HISTOGRAM_H_

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>

#include "core/runtime/runtime.h"

namespace paxosstore {

struct LatencyHistogram {
  // The inclusive upper bounds of the buckets, in microseconds. One more bucket has no bound.
  static constexpr std::array<uint64_t, 15> kBoundsUs = {
      100,    250,     500,     1'000,   2'500,     5'000,     10'000,   25'000,
      50'000, 100'000, 250'000, 500'000, 1'000'000, 2'500'000, 5'000'000};

  // Records `times` observations of `took`. A negative duration, which cached clock readings can
  // produce, counts as zero.
  void Record(Duration took, uint64_t times = 1) {
    const uint64_t us = static_cast<uint64_t>(std::max<int64_t>(took.ns, 0)) / 1000;
    // This binary search is unrolled because it runs for every command.
    size_t bucket = us > kBoundsUs[7] ? 8 : 0;
    if (us > kBoundsUs[bucket + 3]) bucket += 4;
    if (us > kBoundsUs[bucket + 1]) bucket += 2;
    if (us > kBoundsUs[bucket]) bucket += 1;
    buckets[bucket] += times;
    sum_us += us * times;
  }
  void Add(const LatencyHistogram& other) {
    for (size_t i = 0; i < buckets.size(); ++i) buckets[i] += other.buckets[i];
    sum_us += other.sum_us;
  }
  uint64_t count() const { return std::accumulate(buckets.begin(), buckets.end(), uint64_t{0}); }

  // The number of observations in each bucket. The numbers are not cumulative.
  std::array<uint64_t, kBoundsUs.size() + 1> buckets = {};
  uint64_t sum_us = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_LATENCY_HISTOGRAM_H_
