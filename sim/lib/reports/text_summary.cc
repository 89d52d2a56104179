#include "sim/lib/reports/text_summary.h"

#include <paxsim/search.h>

#include "absl/strings/str_format.h"

namespace paxsim::reports {
namespace {

// Returns the counts that are not zero, as in "2 crash, 1 pause".
std::string CountList(const Counts& counts) {
  std::string text;
  for (const auto& [name, count] : counts) {
    if (count > 0) text += absl::StrFormat("%s%d %s", text.empty() ? "" : ", ", count, name);
  }
  return text;
}

std::string LatencyLine(const RunResult& result) {
  if (result.answered == 0) return "";
  const LatencySummary& latency = result.performance.latency;
  return absl::StrFormat("  latency   p50 %s, p90 %s, p99 %s, max %s; longest gap %s\n",
                         LatencyText(latency.p50), LatencyText(latency.p90),
                         LatencyText(latency.p99), LatencyText(latency.max),
                         LatencyText(latency.longest_gap));
}

}  // namespace

std::string Thousands(uint64_t number) {
  if (number < 10'000) return std::to_string(number);
  if (number < 1'000'000) return absl::StrFormat("%.1f k", static_cast<double>(number) / 1e3);
  if (number < 1'000'000'000) return absl::StrFormat("%.1f M", static_cast<double>(number) / 1e6);
  return absl::StrFormat("%.1f G", static_cast<double>(number) / 1e9);
}

std::string FailureText(const Failure& failure, uint64_t seed, const std::string& replay) {
  return absl::StrFormat("FAILED: %s: %s\n%s  at %s, event %d, seed %d\n  replay: %s\n",
                         failure.oracle, failure.what, StackText(failure.stack),
                         ToString(failure.moment.time), failure.moment.event, seed, replay);
}

std::string OutcomeText(const RunResult& result, uint64_t seed, const std::string& replay) {
  std::string text = LatencyLine(result) + absl::StrFormat("  trace     %d events, hash %016x\n",
                                                           result.events, result.trace_hash);
  const bool undecided =
      result.allowed_failure.has_value() && result.allowed_failure->oracle == kHistoryUndecided;
  if (result.allowed_failure.has_value() && !undecided) {
    text += absl::StrFormat("  allowed   %s: %s\n", result.allowed_failure->oracle,
                            result.allowed_failure->what);
  }
  if (result.failure.has_value()) return text + FailureText(*result.failure, seed, replay);
  for (const auto& [event, fired] : result.conditions) {
    if (!fired) text += "  warning   this condition never fired: " + event + "\n";
  }
  if (undecided) return text + "UNDECIDED: linearizability: " + result.allowed_failure->what + "\n";
  return text + "passed\n";
}

std::string RunSummary(const std::string& name, const RunResult& result, uint64_t seed,
                       const std::string& replay) {
  std::string text = absl::StrFormat("scenario %s, seed %d: %.2f s of virtual time\n", name, seed,
                                     static_cast<double>(result.ended_at.ns) / 1e9);
  if (result.answered + result.unknown + result.not_done > 0) {
    text += absl::StrFormat("  clients   %d answered, %d unknown, %d not done\n", result.answered,
                            result.unknown, result.not_done);
  }
  const std::string faults = CountList(result.faults), counters = CountList(result.counters);
  text += "  faults    " + (faults.empty() ? "none" : faults) + "\n";
  if (!counters.empty()) text += "  counters  " + counters + "\n";
  return text + OutcomeText(result, seed, replay);
}

}  // namespace paxsim::reports
