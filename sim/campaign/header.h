// The header identifies a campaign and is the first line of its results file. A later process uses
// it to check whether it may append results.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_HEADER_H_
#define PAXOSSTORE_SIM_CAMPAIGN_HEADER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/campaign/campaign_shard.h"

namespace paxosstore::paxsim {

struct CampaignHeader {
  struct Scenario {
    std::string path;
    std::string digest;  // A digest of the whole scenario, including defaults.
    friend bool operator==(const Scenario&, const Scenario&) = default;
  };
  // The following fields determine what a seed runs.
  std::string build;  // Identifies the binary.
  std::vector<Scenario> scenarios;
  uint64_t first_seed = 1;
  uint64_t rerun_one_in = 0;
  uint64_t canary_one_in = 0;
  std::string buggify;
  std::string bug;     // The bug that is planted in all runs.
  std::string guests;  // The --guest flags, with digests of their binaries.
  bool plain = false;
  CampaignShard shard;
  // These two fields determine how many seeds run. A later process may raise them.
  std::optional<uint64_t> seeds;
  std::optional<uint64_t> time_ms;
  // A time-limited campaign writes its header again, with this field set, when its time is used up.
  // If no such header exists, the campaign was interrupted.
  bool ended = false;
  // The remaining fields are only used for the report.
  std::vector<std::string> unjudged;  // Says which oracles cannot check which guests.
  std::string title;
  std::string command;
  bool require_sometimes = false;
};

// Returns why the results of `a` and `b` cannot be in one report, naming the field that differs, or
// nullopt if they can. The shards of one campaign differ only in `shard`.
std::optional<std::string> WhyNotTogether(const CampaignHeader& a, const CampaignHeader& b);

// Returns the build id of this binary. Different binaries have different ids.
std::string BuildOfThisProgram();

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_HEADER_H_
