// The latencies and the throughput of a run, and bounds on them.
#ifndef PAXSIM_PERFORMANCE_H_
#define PAXSIM_PERFORMANCE_H_

#include <paxsim/runtime/time.h>
#include <paxsim/sim_random.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

namespace paxsim {

// --- Latencies at the nodes ---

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

// --- The cost of a run, and the latencies at its clients in virtual time ---

// The percentiles of the answered requests, from the first attempt of a client to the answer. All
// are zero if nothing was answered.
struct LatencySummary {
  Duration p50, p90, p99, max;
  Duration longest_gap;  // LatencyBound::gap_max defines a gap.
};

struct Performance {
  // The messages that were sent on all links, and their approximate size. With byte streams, each
  // segment is a message.
  uint64_t messages = 0, message_bytes = 0;
  uint64_t syncs = 0, disk_bytes = 0;  // the syncs and the written bytes of all disks
  LatencySummary latency = {};
};

// Formats a latency with microseconds, as in "0.612 ms".
std::string LatencyText(Duration latency);

// --- Measuring latencies and checking their bounds ---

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

}  // namespace paxsim

#endif  // PAXSIM_PERFORMANCE_H_
