#include <paxsim/performance.h>

#include <algorithm>
#include <tuple>
#include <vector>

namespace paxsim {

std::string LatencyText(Duration latency) {
  const int64_t us = latency.ns / 1000;
  return std::to_string(us / 1000) + "." + std::to_string(1000 + us % 1000).substr(1) + " ms";
}

namespace {

struct AnswerGap {
  Instant begin;
  Duration length;
  size_t request = 0;  // the request at whose end the gap had this length
};

AnswerGap LongestGap(std::span<const RequestTime> requests, Instant from, Instant until) {
  std::vector<std::tuple<Instant, bool, size_t>> edges;
  for (size_t i = 0; i < requests.size(); ++i) {
    edges.emplace_back(requests[i].began, false, i);
    edges.emplace_back(requests[i].ended.value_or(std::max(until, requests[i].began)), true, i);
  }
  std::ranges::sort(edges);
  AnswerGap longest;
  Instant since;
  bool is_in_gap = false;
  size_t open = 0;
  for (const auto& [at, is_end, i] : edges) {
    if (!is_in_gap) since = std::max(at, from);
    is_in_gap = true;
    open = is_end ? open - 1 : open + 1;
    if (!is_end) continue;
    const Duration length = std::min(at, until) - since;
    if (length > longest.length) longest = {since, length, i};
    if (!requests[i].answered && at >= from) continue;
    since = std::max(at, from);
    is_in_gap = open > 0;
  }
  return longest;
}

}  // namespace

LatencySummary SummarizeLatencies(std::span<const RequestTime> requests, Instant now) {
  std::vector<Duration> sorted;
  for (const RequestTime& request : requests) {
    if (request.answered) sorted.push_back(*request.ended - request.began);
  }
  std::ranges::sort(sorted);
  const auto at = [&sorted](size_t percent) {
    return sorted.empty() ? Duration() : sorted[(sorted.size() * percent - 1) / 100];
  };
  return {at(50), at(90), at(99), at(100), LongestGap(requests, Instant(), now).length};
}

LatencyVerdict CheckLatencyBound(const LatencyBound& bound, std::span<const RequestTime> requests,
                                 Instant now) {
  const Instant from = Instant() + bound.from;
  const Instant until = bound.until.ns > 0 ? std::min(Instant() + bound.until, now) : now;
  const std::string window = "from " + ToString(from) + " to " +
                             (bound.until.ns > 0 ? ToString(Instant() + bound.until) : "the end");
  LatencyVerdict verdict;
  uint64_t all = 0, slow = 0, unanswered = 0;
  Duration slowest;
  for (size_t i = 0; i < requests.size(); ++i) {
    const RequestTime& request = requests[i];
    if (request.began < from || request.began > until) continue;
    ++all;
    const Duration waited = request.ended.value_or(now) - request.began;
    if (request.answered && waited <= bound.within) continue;
    ++slow;
    unanswered += request.answered ? 0 : 1;
    if (waited >= slowest) verdict.request = i;
    slowest = std::max(slowest, waited);
  }
  verdict.condition = "a request in the window of the latency bound " + window;
  verdict.has_requests = all > 0;
  const uint64_t allowed =
      all * (bound.share.denominator - bound.share.numerator) / bound.share.denominator;
  const AnswerGap gap = LongestGap(requests, from, until);
  if (bound.within.ns > 0 && slow > allowed) {
    verdict.violation = "too many requests are slow: the limit is " + LatencyText(bound.within) +
                        ", " + window + "\n  expected: at most " + std::to_string(allowed) +
                        " of " + std::to_string(all) + "\n  seen: " + std::to_string(slow) +
                        ", of which " + std::to_string(unanswered) +
                        " got no answer; the longest wait was " + LatencyText(slowest);
  } else if (bound.gap_max.ns > 0 && gap.length > bound.gap_max) {
    verdict.request = gap.request;
    verdict.violation = "no client is answered for too long: the limit is " +
                        LatencyText(bound.gap_max) + ", " + window + "\n  seen: a gap of " +
                        LatencyText(gap.length) + " from " + ToString(gap.begin);
  }
  return verdict;
}

}  // namespace paxsim
