// Records the latencies and errors of the requests of one measurement. Only successful requests
// count as completed. Errors are counted by their text.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_LATENCY_RECORDER_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_LATENCY_RECORDER_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::bench {

// Counts latencies with a relative error under 0.1 %. Each power of two has 1024 equal buckets;
// values below 2048 are exact. Recording a value changes one counter. Only the constructor
// allocates memory.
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

// A duration, or a reading of the monotonic clock, in nanoseconds.
using Nanos = int64_t;
Nanos Now();

enum class Outcome : uint8_t {
  kDone,    // A write was acknowledged, or a read returned a value.
  kAbsent,  // A read found no key. It counts as completed, and also as absent.
  kError,   // The request got an error, a wrong answer, or no answer.
};

class LatencyRecorder {
 public:
  // Answers are also counted in consecutive intervals of this length (100 ms), one Interval each.
  static constexpr Nanos kInterval = 100'000'000;
  struct Interval {
    uint64_t completed = 0, errors = 0;
    Nanos slowest = 0;
  };

  // Discards everything recorded so far and starts a measurement at `now`.
  void Begin(Nanos now);
  // Records an answer that arrived at `now`. `text` is the message of an error. `start` is when the
  // request was sent or, under a fixed request rate, when it was due.
  void Answer(Outcome outcome, std::string_view text, Nanos start, Nanos now);
  // Counts `count` failed requests under the error message `text`.
  void Error(std::string_view text, uint64_t count);
  void End(Nanos now);

  uint64_t completed() const { return latency_.count(); }
  uint64_t absent() const { return absent_; }
  uint64_t failed() const { return failed_; }
  Nanos elapsed() const { return end_ - begin_; }
  // Returns the longest time during the measurement in which no request completed.
  Nanos longest_gap() const { return longest_gap_; }
  const Histogram& latency() const { return latency_; }
  const std::map<std::string, uint64_t>& errors() const { return errors_; }
  const std::vector<Interval>& intervals() const { return intervals_; }

 private:
  std::vector<Interval> intervals_;
  Histogram latency_;
  std::map<std::string, uint64_t> errors_;
  uint64_t absent_ = 0;
  uint64_t failed_ = 0;
  Nanos begin_ = 0;
  Nanos end_ = 0;
  Nanos last_ = 0;
  Nanos longest_gap_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_LATENCY_RECORDER_H_
