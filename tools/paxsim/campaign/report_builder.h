// Builds the report of a campaign from its runs, in any order and from any number of shards. It
// keeps failures as a whole, and only sums of the other runs.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_REPORT_BUILDER_H_
#define PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_REPORT_BUILDER_H_

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "reports/campaign/campaign_report.h"
#include "tools/paxsim/campaign/header.h"

namespace paxosstore::paxsim {

class ReportBuilder {
 public:
  // `header` may be that of any shard. Add accepts runs of all shards.
  explicit ReportBuilder(CampaignHeader header);

  // A repeated run counts once. An error if its result is different, because a seed has only one
  // result.
  [[nodiscard]] absl::Status Add(const reports::RunRecord& run);
  // All results of this shard were added; it ran for `wall_ms`. `ended`: of its own accord.
  void AddShard(uint32_t index, uint64_t wall_ms, bool ended = true);

  reports::CampaignReport Finish() const;

 private:
  void AddHonest(const reports::RunRecord& run);
  reports::Canaries FinishCanaries() const;
  uint64_t MissingRuns() const;

  const CampaignHeader header_;
  reports::CampaignReport report_;
  std::map<std::string, size_t> rows_;  // path -> row
  std::map<std::string, reports::FailureGroup> groups_;
  std::map<std::string, reports::CanaryRow> canaries_;
  SometimesCounts sometimes_;
  std::map<uint32_t, uint64_t> shards_;              // index -> time
  absl::flat_hash_map<uint64_t, uint64_t> results_;  // seed -> digest of its result; never iterated
};

// The probability of at most `found` hits, if each run hits with its own chance, in thousandths.
double ChanceOfAtMost(uint64_t found, const std::vector<uint64_t>& permille);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_REPORT_BUILDER_H_
