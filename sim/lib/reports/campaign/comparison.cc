#include "sim/lib/reports/campaign/comparison.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"

namespace paxsim::reports {
namespace {

// A metric is either a cost or a time.
struct Metric {
  const char* name;
  const char* unit;
  uint64_t Performance::*cost = nullptr;
  Duration LatencySummary::*time = nullptr;
  bool is_maximum = false;
};

constexpr Metric kMetrics[] = {
    {"messages", "per operation", &Performance::messages},
    {"message-bytes", "per operation", &Performance::message_bytes},
    {"syncs", "per operation", &Performance::syncs},
    {"disk-bytes", "per operation", &Performance::disk_bytes},
    {"p50", "ms", nullptr, &LatencySummary::p50},
    {"p90", "ms", nullptr, &LatencySummary::p90},
    {"p99", "ms", nullptr, &LatencySummary::p99},
    {"gap", "ms", nullptr, &LatencySummary::longest_gap},
    {"gap-max", "ms", nullptr, &LatencySummary::longest_gap, true},
};

double ValueOfMetric(const Metric& metric, std::span<const RunPair> pairs,
                     RunRecord RunPair::*side) {
  double sum = 0, operations = 0, maximum = 0;
  for (const RunPair& pair : pairs) {
    const Performance& performance = *(pair.*side).performance;
    if (metric.cost != nullptr) {
      sum += static_cast<double>(performance.*metric.cost);
      operations += static_cast<double>((pair.*side).answered);
      continue;
    }
    const Duration time = std::max(performance.latency.*metric.time, Microseconds(1));
    const double ms = static_cast<double>(time.ns) / 1e6;
    sum += std::log(ms);
    maximum = std::max(maximum, ms);
  }
  if (metric.cost != nullptr) return sum / operations;
  return metric.is_maximum ? maximum : std::exp(sum / static_cast<double>(pairs.size()));
}

// Returns the change from the other build to this one in percent. A rise from zero is infinite.
double ChangeOfMetric(const Metric& metric, std::span<const RunPair> pairs) {
  const double other = ValueOfMetric(metric, pairs, &RunPair::other);
  const double own = ValueOfMetric(metric, pairs, &RunPair::own);
  if (own == other) return 0;
  return other == 0 ? HUGE_VAL : (own - other) * 100 / other;
}

}  // namespace

absl::StatusOr<Budgets> ParseBudgets(const std::vector<std::string>& texts) {
  std::vector<std::string> names;
  for (const Metric& metric : kMetrics) names.push_back(metric.name);
  Budgets budgets;
  for (const std::string& text : texts) {
    const std::string name = text.substr(0, text.find('='));
    double& percent = budgets[name];
    if (std::ranges::count(names, name) == 0 || !text.ends_with('%') ||
        !absl::SimpleAtod(text.substr(name.size() + 1, text.size() - name.size() - 2), &percent) ||
        !std::isfinite(percent)) {
      return absl::InvalidArgumentError(
          text + ": expected a metric and a percentage, such as syncs=5%; the metrics are " +
          absl::StrJoin(names, ", "));
    }
  }
  return budgets;
}

Comparison CompareBuilds(const std::vector<RunPair>& pairs, const Budgets& budgets) {
  Comparison result;
  result.table = absl::StrFormat("%-27s %12s %12s %9s %8s %10s\n", "", "other build", "this build",
                                 "change", "runs up", "runs down");
  std::pair worst(false, 0.0);
  for (const Metric& metric : kMetrics) {
    const double change = ChangeOfMetric(metric, pairs);
    const auto budget = budgets.find(metric.name);
    const bool is_over = budget != budgets.end() && change > budget->second;
    if (is_over) {
      result.exceeded.push_back(absl::StrFormat("%s changed by %+.2f%%; the budget is %g%%",
                                                metric.name, change, budget->second));
    }
    int up = 0, down = 0;
    for (const RunPair& pair : pairs) {
      const double of_run = ChangeOfMetric(metric, {&pair, 1});
      up += of_run > 0 ? 1 : 0;
      down += of_run < 0 ? 1 : 0;
      if (of_run <= 0 || std::pair(is_over, of_run) <= worst) continue;
      worst = {is_over, of_run};
      result.worst = &pair;
    }
    result.table += absl::StrFormat("%-13s %-13s %12.3f %12.3f %+8.1f%% %8d %10d\n", metric.name,
                                    metric.unit, ValueOfMetric(metric, pairs, &RunPair::other),
                                    ValueOfMetric(metric, pairs, &RunPair::own), change, up, down);
  }
  return result;
}

}  // namespace paxsim::reports
