// Compares the costs and latencies of the same seeds in two builds.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_COMPARISON_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_COMPARISON_H_

#include <paxsim/run_record.h>

#include <map>
#include <string>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim::reports {

// The same seed and scenario in two builds. REQUIRES: both have a `performance` and an answer.
struct RunPair {
  RunRecord other, own;
};

// Maps the name of a metric to the percentage by which this build may exceed the other.
using Budgets = std::map<std::string, double>;

// Parses texts such as "syncs=5%". An error names the bad text and lists the metrics.
absl::StatusOr<Budgets> ParseBudgets(const std::vector<std::string>& texts);

struct Comparison {
  std::string table;
  std::vector<std::string> exceeded;  // one sentence for each exceeded budget
  // The run with the largest rise, of a metric over its budget if there is one. It points into the
  // compared pairs, and is null if nothing rose.
  const RunPair* worst = nullptr;
};

// Costs are totals divided by the answered operations. Times are geometric means over the runs, so
// that a few runs with long faults do not hide all others. REQUIRES: `pairs` is not empty.
Comparison CompareBuilds(const std::vector<RunPair>& pairs, const Budgets& budgets);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_COMPARISON_H_
