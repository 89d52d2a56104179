// paxsim campaign: many seeds of many scenarios.
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "net/node/settings/units.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/campaign/flags.h"
#include "tools/paxsim/campaign/runner.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/failure_files.h"

namespace paxosstore::paxsim {
namespace {

int Execute(const CampaignFlags& flags, const Invocation& invocation) {
  if (flags.plain && flags.require_sometimes)
    return Refuse("--require-sometimes: nothing is counted with --plain");
  if (flags.plain && !flags.bug.empty())
    return Refuse("--bug: the binary that --plain uses contains no planted bugs");
  if (!flags.plain && !sim::PlantedBugsAreCompiledIn()) return HandOverToPlanted(invocation);
  if (const auto code = SwitchBugOn(flags.bug, "--bug", invocation)) return *code;
  CampaignPlan plan;
  CampaignHeader header;
  absl::Status filled = MakePlan(flags, invocation.program, &plan, &header);
  const absl::StatusOr<Duration> shrink_time = settings::ParseDuration(flags.shrink_time);
  if (filled.ok() && !shrink_time.ok()) {
    filled = absl::InvalidArgumentError("--shrink: " + std::string(shrink_time.status().message()));
  }
  if (!filled.ok()) return Refuse(filled);
  return CampaignRunner(flags, std::move(plan), std::move(header))
      .Execute(std::chrono::seconds(shrink_time->ns / 1'000'000'000));
}

}  // namespace

void AddCampaign(const CliCommand& app, const Invocation& invocation) {
  const auto flags = std::make_shared<CampaignFlags>();
  const CliCommand campaign = app.Add("campaign", "Run many seeds, spread over the scenarios.");
  campaign.Footer(
      "Ctrl-C stops the campaign and prints the report so far. --resume continues a campaign\n"
      "that has an --out directory. Shards can run on any machine. `paxsim merge` makes one "
      "report\n"
      "from their directories.");
  AddFlags(campaign, flags.get());
  campaign.Runs([flags, invocation] { return Execute(*flags, invocation); });
}

}  // namespace paxosstore::paxsim
