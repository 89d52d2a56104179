// The report of one or more runs of real nodes: the same files as those of a simulated campaign.
#ifndef PAXOSSTORE_REPORTS_REAL_REAL_CAMPAIGN_H_
#define PAXOSSTORE_REPORTS_REAL_REAL_CAMPAIGN_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/lib/reports/campaign/report_builder.h"
#include "sim/store/library.h"
#include "sim/store/real/run.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

class RealCampaign {
 public:
  // `command` is the command line that repeats all runs.
  RealCampaign(const NamedScenario& scenario, uint64_t first_seed, uint64_t seeds,
               const std::string& command);

  // Adds a run. `replay` is the command line that repeats it.
  void Add(const real::RealReport& report, const std::string& replay);

  // Writes report.html, junit.xml and summary.json. They name `commit` as that of the program.
  [[nodiscard]] absl::Status Write(const std::string& folder, const std::string& commit) const;

 private:
  void AddWaits(const std::vector<sim::WaitRow>& waits);

  const std::string path_;
  ReportBuilder builder_;
  std::vector<sim::WaitRow> waits_;
  uint64_t wall_ms_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_REPORTS_REAL_REAL_CAMPAIGN_H_
