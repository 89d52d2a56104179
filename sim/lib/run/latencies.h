// A summary of how long requests took.
#ifndef PAXOSSTORE_SIM_LIB_RUN_LATENCIES_H_
#define PAXOSSTORE_SIM_LIB_RUN_LATENCIES_H_

#include <algorithm>
#include <cstdint>

#include "core/runtime/time.h"

namespace paxosstore::sim {

// Statistics of the time from the arrival of a request at a node to its answer.
struct Latencies {
  uint64_t answers = 0;
  Duration sum = {};
  Duration slowest = {};
  Duration longest_gap = {};  // The longest time without any answer while a request was open.

  Duration mean() const { return answers == 0 ? Duration() : sum / static_cast<int64_t>(answers); }
  void Add(const Latencies& more) {
    answers += more.answers;
    sum = sum + more.sum;
    slowest = std::max(slowest, more.slowest);
    longest_gap = std::max(longest_gap, more.longest_gap);
  }
  friend bool operator==(const Latencies&, const Latencies&) = default;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_RUN_LATENCIES_H_
