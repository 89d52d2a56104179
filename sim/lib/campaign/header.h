// The header identifies a campaign and is the first line of its results file. A later process uses
// it to check whether it may append results.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_HEADER_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_HEADER_H_

#include <paxsim/campaign.h>
#include <paxsim/catalogue.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace paxsim {

struct CampaignHeader {
  struct Scenario {
    std::string path;
    std::string digest;     // A digest of the whole scenario, including defaults.
    std::string name = {};  // Case::name. If it is empty, reports use the stem of `path`.
    friend bool operator==(const Scenario&, const Scenario&) = default;
  };
  // This field and the following ones, down to `shard`, determine what a seed runs.
  std::string build;  // the build id of the paxsim binary
  std::vector<Scenario> scenarios;
  uint64_t first_seed = 1;
  uint64_t rerun_one_in = 0;
  uint64_t canary_one_in = 0;
  // A run continues past each violation that contains one of these texts (--continue-past).
  std::vector<std::string> continue_past;
  // The values of the program's own flags that change its runs, keyed by the name of the flag.
  std::map<std::string, std::string> settings;
  CampaignShard shard;
  // The campaign's limits on the number of runs and, in `time_ms`, on its duration; nullopt means
  // no limit. A process that resumes the campaign may raise them.
  std::optional<uint64_t> seeds;
  std::optional<uint64_t> time_ms;
  // Whether a time-limited campaign has used up its time. The campaign then writes its header again
  // with this field set; if no such header exists, it was interrupted.
  bool ended = false;
  // The remaining fields are only used for the report.

  Catalogue catalogue;
  bool counts_rare_branches = true;
  // Notes on which oracles cannot check which nodes, because these run another binary.
  std::vector<std::string> unjudged;
  std::string title;
  std::string commit;  // the commit that the program was built from
  std::string command;
  bool require_sometimes = false;
};

// Checks whether the results of two campaigns can be merged into one report. Returns nullopt if
// they can, and otherwise a message that names the setting that differs. The parts of one campaign
// differ only in `shard.index`.
std::optional<std::string> WhyNotTogether(const CampaignHeader& a, const CampaignHeader& b);

// Returns the build id of this binary. Different binaries have different ids.
std::string BuildOfThisProgram();

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_HEADER_H_
