// Builds the report of a campaign from its runs, in any order and from any number of shards. It
// keeps failures as a whole, and only sums of the other runs.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_REPORT_BUILDER_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_REPORT_BUILDER_H_

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "sim/lib/campaign/header.h"
#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim {

class ReportBuilder {
 public:
  // `header` may be that of any shard. Add accepts runs of all shards.
  explicit ReportBuilder(CampaignHeader header);

  // Adds a run. A repeated run counts once. Returns an error if its result differs from the earlier
  // one, because a seed has only one result.
  [[nodiscard]] absl::Status Add(const RunRecord& run);
  // Records that all results of shard `index` were added and that the shard ran for `wall_ms`.
  // `ended` is false if the shard was interrupted.
  void AddShard(uint32_t index, uint64_t wall_ms, bool ended = true);

  reports::CampaignReport Finish() const;

 private:
  void AddHonest(const RunRecord& run);
  reports::Canaries FinishCanaries() const;
  // Lists what the runs have counted by name: first the names of the catalogue, then the others.
  void FinishCounts(reports::CampaignReport* report) const;
  uint64_t MissingRuns() const;

  const CampaignHeader header_;
  reports::CampaignReport report_;
  std::map<std::string, size_t> rows_;  // Maps a scenario's path to its row.
  std::map<std::string, reports::FailureGroup> groups_;
  std::map<std::string, reports::CanaryRow> canaries_;
  Counts sometimes_;
  std::map<std::string, Latencies> latencies_;
  std::map<uint32_t, uint64_t> shards_;  // Maps a shard's index to its wall time in ms.
  // Maps a seed to the digest of its result. This map is never iterated.
  absl::flat_hash_map<uint64_t, uint64_t> results_;
};

// Returns the probability of at most `found` hits if run i hits with a probability of `permille[i]`
// thousandths.
double ChanceOfAtMost(uint64_t found, const std::vector<uint64_t>& permille);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_REPORT_BUILDER_H_
