// Measures the latencies that clients see, and checks the bounds that a user states for them.
#ifndef PAXOSSTORE_SIM_LIB_RUN_LATENCY_BOUND_H_
#define PAXOSSTORE_SIM_LIB_RUN_LATENCY_BOUND_H_

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "core/runtime/time.h"
#include "sim/lib/kernel/sim_random.h"
#include "sim/lib/run/performance.h"

namespace paxosstore::sim {

// One request of a client, over all its attempts.
struct RequestTime {
  Instant began;
  // When the client got the answer or gave up; nullopt if it is still waiting.
  std::optional<Instant> ended = {};
  bool answered = false;
};

struct LatencyBound {
  // The window of the bound, in times of the run. An `until` of zero stands for the end of the run.
  Duration from = {}, until = {};
  // Of the requests that begin in the window, `share` must be answered `within` this time. A
  // request without an answer counts as too slow. If `within` is zero, this is not checked.
  Ratio share = {1, 1};
  Duration within = {};
  // The longest allowed gap; zero allows any. A gap begins when a client waits, and ends with the
  // next answer to any client. A refusal does not end it. Only its part inside the window counts.
  Duration gap_max = {};
};

struct LatencyVerdict {
  // Describes the window, as a key of RunResult::conditions, and tells whether it had a request.
  std::string condition;
  bool has_requests = false;
  std::string violation;  // empty if the bound holds
  size_t request = 0;     // the index of the request that shows the violation best
};

// In both functions, `requests` may have any order, and `now` is the end of the run.
LatencySummary SummarizeLatencies(std::span<const RequestTime> requests, Instant now);
LatencyVerdict CheckLatencyBound(const LatencyBound& bound, std::span<const RequestTime> requests,
                                 Instant now);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_RUN_LATENCY_BOUND_H_
