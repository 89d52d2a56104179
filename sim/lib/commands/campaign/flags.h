// The flags of `paxsim campaign`, which runs many seeds of many scenarios, and their conversion to
// a CampaignPlan.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_FLAGS_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_FLAGS_H_

#include <paxsim/campaign.h>
#include <paxsim/runtime/command_line.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "sim/lib/campaign/header.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/run_flags.h"
#include "sim/lib/reports/campaign/known_failures.h"

namespace paxsim {

// By default, one seed in this many runs a second time, to check that runs are deterministic.
inline constexpr uint64_t kRerunOneInByDefault = 50;

// The flags --known and --fail-on, which `campaign` and `merge` share.
struct KnownFlags {
  void AddTo(const CliCommand& command);
  // Returns the known failures, or nullopt without --known. It is an error if --known names `out`,
  // the directory of the new report.
  absl::StatusOr<std::optional<KnownFailures>> Load(const std::string& out) const;
  bool tolerates() const { return fail_on == "new"; }

  std::string folder;
  std::string fail_on = "all";
};

struct CampaignFlags {
  std::vector<std::string> scenarios;
  std::optional<uint64_t> seeds;
  std::string time;
  std::string run_limit = "20m";
  uint64_t first_seed = 1;
  std::string shard;
  uint64_t rerun_one_in = kRerunOneInByDefault;
  std::string rerun_with;
  uint32_t jobs = std::max(1u, std::thread::hardware_concurrency());
  std::string out;
  bool resume = false;
  std::string shrink_time = "60s";
  bool json = false;
  bool list = false;
  SettingsFlags settings;  // A campaign has no --until.
  bool require_sometimes = false;
  KnownFlags known;
  std::vector<std::string> stored;
  bool fail_fast = false;
};

// Parses `text` as a duration such as "10m". `flag` is the flag's name, for the error message.
absl::StatusOr<std::chrono::milliseconds> ParseTimeFlag(const std::string& flag,
                                                        const std::string& text);

void AddFlags(const CliCommand& campaign, CampaignFlags* flags);

// Fills `plan` (what to run) and `header` (the description stored with the results) from `flags`.
// An error names the invalid flag.
absl::Status MakePlan(const CampaignFlags& flags, const CommandContext& program, CampaignPlan* plan,
                      CampaignHeader* header);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_FLAGS_H_
