// The failures of an earlier campaign, used to determine which failures of this campaign are new.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_KNOWN_FAILURES_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_KNOWN_FAILURES_H_

#include <set>
#include <string>

#include "absl/status/statusor.h"
#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim {

class KnownFailures {
 public:
  // Loads the failures of the campaign whose --out folder is `folder`. An error names the file.
  [[nodiscard]] static absl::StatusOr<KnownFailures> Load(const std::string& folder);

  // Returns whether the earlier campaign had the signature of `failure`. Crashes and hangs always
  // count as new.
  bool Has(const Failure& failure) const;
  // Marks the known failures of `*report` as tolerated, so that they do not make it red.
  void Tolerate(reports::CampaignReport* report) const;
  // Returns one line for each signature, which marks it as new, known, or gone.
  std::string Compare(const reports::CampaignReport& report) const;

 private:
  std::string folder_;
  std::set<std::string> signatures_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_KNOWN_FAILURES_H_
