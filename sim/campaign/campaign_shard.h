// A shard is the part of a campaign that one process runs. Several shards share the work, on one or
// more machines, without communication. Together they produce the same results as one process.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_SHARD_H_
#define PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_SHARD_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxosstore::paxsim {

// Returns the shard, from 1 to `count`, that does the run with the index `task` in the whole
// campaign. Of every `count` runs each shard gets one. Their order is pseudo-random, so that all
// shards get the same mix of scenarios.
uint32_t ShardOf(uint64_t task, uint32_t count);

struct CampaignShard {
  uint32_t index = 1;  // 1 ... count
  uint32_t count = 1;
  std::string source = {};  // The variable that defined the shard; empty for the command line.

  bool Holds(uint64_t task) const { return ShardOf(task, count) == index; }
  // Returns a folder name such as "shard-3-of-8".
  std::string Folder() const;
};

// Parses a text such as "3/8".
absl::StatusOr<CampaignShard> ParseShard(std::string_view text);

// Reads the shard from a scheduler's environment: GoogleTest (GTEST_SHARD_INDEX,
// GTEST_TOTAL_SHARDS), a Slurm array (SLURM_ARRAY_TASK_ID, with _MIN, _COUNT and _STEP), an indexed
// Kubernetes job (JOB_COMPLETION_INDEX, and JOB_COMPLETIONS, which its manifest has to set).
// Returns nullopt if none is set. Returns an error if one is set incompletely, because then every
// task would run the same seeds.
using Environment = std::function<const char*(const char* name)>;
absl::StatusOr<std::optional<CampaignShard>> ShardFromEnvironment(const Environment& get);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_SHARD_H_
