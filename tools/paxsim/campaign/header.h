// Identifies a campaign: the first line of its results. A later process uses it to check whether it
// may add results.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_HEADER_H_
#define PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_HEADER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/paxsim/campaign/shard.h"

namespace paxosstore::paxsim {

struct CampaignHeader {
  struct Scenario {
    std::string path;
    std::string digest;  // of its full content, including defaults
    friend bool operator==(const Scenario&, const Scenario&) = default;
  };
  // These decide what a seed runs.
  std::string build;  // identifies the program
  std::vector<Scenario> scenarios;
  uint64_t first_seed = 1;
  uint64_t rerun_one_in = 0;
  uint64_t canary_one_in = 0;
  std::string buggify;
  std::string bug;     // planted in all runs
  std::string guests;  // the --guest flags, with digests of their programs
  bool plain = false;
  Shard shard;
  // These decide how many seeds run. A later process may use more.
  std::optional<uint64_t> seeds;
  std::optional<uint64_t> time_ms;
  // A campaign on time writes its header again when it has used up its time. Without that, it was
  // cut short.
  bool ended = false;
  // These are for the report.
  std::vector<std::string> unjudged;  // which oracles cannot judge which guests
  std::string title;
  std::string command;
  bool require_sometimes = false;
};

// The reason why results of the two cannot be in one report, with the name of the field. Nothing:
// they can. Shards of one campaign differ only in the shard.
std::optional<std::string> WhyNotTogether(const CampaignHeader& a, const CampaignHeader& b);

// Identifies this program: different programs have different values.
std::string BuildOfThisProgram();

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_HEADER_H_
