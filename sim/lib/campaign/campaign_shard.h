// A shard is the part of a campaign that one process runs. Several shards share the work, on one or
// more machines, without communication. Together they produce the same results as one process.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_SHARD_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_SHARD_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxosstore::paxsim {

// Returns which of the `count` shards (parts) of a campaign, from 1, executes the run with the
// index `task`. Of every `count` runs each shard gets one, in a pseudo-random order, so that all
// shards get the same mix of scenarios.
uint32_t ShardOf(uint64_t task, uint32_t count);

struct CampaignShard {
  uint32_t index = 1;  // which part of the campaign this is, from 1 to `count`
  uint32_t count = 1;
  // The environment variable from which the shard was read; empty if it came from the command line.
  std::string source = {};

  // Returns true if this shard executes the run with the index `task`.
  bool Holds(uint64_t task) const { return ShardOf(task, count) == index; }
  // Returns the name of this shard's directory, such as "shard-3-of-8".
  std::string Folder() const;
};

// Parses INDEX/COUNT, such as "3/8" for the third of eight parts of a campaign.
absl::StatusOr<CampaignShard> ParseShard(std::string_view text);

// A function that looks up an environment variable, like getenv.
using Environment = std::function<const char*(const char* name)>;
// Reads which part of the campaign to run from a scheduler's environment: GoogleTest
// (GTEST_SHARD_INDEX, GTEST_TOTAL_SHARDS), a Slurm array (SLURM_ARRAY_TASK_ID, with _MIN, _COUNT
// and _STEP), an indexed Kubernetes job (JOB_COMPLETION_INDEX, and JOB_COMPLETIONS, which its
// manifest has to set). Returns nullopt if none is set. Returns an error if one is set
// incompletely, because then every task would run the same seeds.
absl::StatusOr<std::optional<CampaignShard>> ShardFromEnvironment(const Environment& get);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_SHARD_H_
