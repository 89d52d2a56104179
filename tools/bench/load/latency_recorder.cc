#include "tools/bench/load/latency_recorder.h"

#include <algorithm>
#include <bit>
#include <chrono>

namespace paxosstore::bench {
namespace {

constexpr int kBits = 10;
constexpr uint64_t kPerOctave = uint64_t{1} << kBits;

constexpr size_t kTextMax = 120;
// A server that puts a counter into its error texts must not fill our memory.
constexpr size_t kTextsMax = 50;

}  // namespace

Histogram::Histogram() : buckets_((64 - kBits + 1) * kPerOctave, 0) {}

size_t Histogram::BucketOf(uint64_t value) {
  const int shift = std::max(0, static_cast<int>(std::bit_width(value)) - kBits - 1);
  return static_cast<size_t>(shift) * kPerOctave + static_cast<size_t>(value >> shift);
}

uint64_t Histogram::HighestIn(size_t bucket) {
  // Octave 0 and 1 share the width 1, so a bucket's first value is (kPerOctave + offset) << shift.
  if (bucket < 2 * kPerOctave) return bucket;
  const uint64_t shift = bucket / kPerOctave - 1;
  return ((kPerOctave + bucket % kPerOctave + 1) << shift) - 1;
}

void Histogram::Record(uint64_t value) {
  ++buckets_[BucketOf(value)];
  ++count_;
  max_ = std::max(max_, value);
  sum_ += static_cast<long double>(value);
}

void Histogram::Clear() {
  std::fill(buckets_.begin(), buckets_.end(), 0);
  count_ = 0;
  max_ = 0;
  sum_ = 0;
}

double Histogram::mean() const {
  return count_ == 0 ? 0 : static_cast<double>(sum_ / static_cast<long double>(count_));
}

uint64_t Histogram::Percentile(uint64_t permille_of_ten) const {
  if (count_ == 0) return 0;
  const uint64_t wanted = std::max<uint64_t>(1, (count_ * permille_of_ten + 9999) / 10000);
  uint64_t seen = 0;
  for (size_t bucket = 0; bucket < buckets_.size(); ++bucket) {
    seen += buckets_[bucket];
    if (seen >= wanted) return std::min(HighestIn(bucket), max_);
  }
  return max_;
}

Nanos Now() {
  return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
}

void LatencyRecorder::Begin(Nanos now) {
  latency_.Clear();
  errors_.clear();
  intervals_.clear();
  absent_ = 0;
  failed_ = 0;
  begin_ = end_ = last_ = now;
  longest_gap_ = 0;
}

void LatencyRecorder::Answer(Outcome outcome, std::string_view text, Nanos start, Nanos now) {
  intervals_.resize(static_cast<size_t>((now - begin_) / kInterval) + 1);
  Interval& interval = intervals_.back();
  ++(outcome == Outcome::kError ? interval.errors : interval.completed);
  interval.slowest = std::max(interval.slowest, now - start);
  if (outcome == Outcome::kError) {
    Error(text, 1);
    return;
  }
  if (outcome == Outcome::kAbsent) ++absent_;
  latency_.Record(static_cast<uint64_t>(std::max<Nanos>(0, now - start)));
  longest_gap_ = std::max(longest_gap_, now - last_);
  last_ = now;
}

void LatencyRecorder::Error(std::string_view text, uint64_t count) {
  if (count == 0) return;
  failed_ += count;
  const std::string key(text.substr(0, kTextMax));
  const bool full = errors_.size() >= kTextsMax && errors_.find(key) == errors_.end();
  errors_[full ? "(other errors)" : key] += count;
}

void LatencyRecorder::End(Nanos now) {
  end_ = now;
  longest_gap_ = std::max(longest_gap_, now - last_);
}

}  // namespace paxosstore::bench
