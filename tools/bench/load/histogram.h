// Counts latencies with a relative error under 0.1 %. Each power of two has 1024 equal buckets;
// values below 2048 are exact. Recording a value changes one counter. Only the constructor
// allocates memory.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_HISTOGRAM_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_HISTOGRAM_H_

#include <cstddef>
#include <cstdint>
#include <vector>

namespace paxosstore::bench {

class Histogram {
 public:
  Histogram();
  void Record(uint64_t value);
  void Clear();

  uint64_t count() const { return count_; }
  uint64_t max() const { return max_; }
  double mean() const;
  // Returns a percentile of the recorded values, with a relative error under 0.1 %. The argument is
  // in units of 1/10,000: 5000 is the median, 9990 is p99.9. Returns 0 if nothing was recorded.
  uint64_t Percentile(uint64_t permille_of_ten) const;

 private:
  static size_t BucketOf(uint64_t value);
  static uint64_t HighestIn(size_t bucket);

  std::vector<uint64_t> buckets_;
  uint64_t count_ = 0;
  uint64_t max_ = 0;
  long double sum_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_HISTOGRAM_H_
