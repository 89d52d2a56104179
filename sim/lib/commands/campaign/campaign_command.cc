// paxsim campaign: many seeds of many scenarios.
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/commands/campaign/runner.h"
#include "sim/lib/commands/commands.h"

namespace paxsim {
namespace {

int Execute(const CampaignFlags& flags, const CommandContext& program) {
  if (const auto code = program.hooks->Begin(CommandHooks::Command::kCampaign)) return *code;
  CampaignPlan plan;
  CampaignHeader header;
  const absl::Status filled = MakePlan(flags, program, &plan, &header);
  if (!filled.ok()) return Refuse(filled);
  const auto shrink_time = ParseTimeFlag("--shrink", flags.shrink_time);
  if (!shrink_time.ok()) return Refuse(shrink_time.status());
  return CampaignRunner(flags, program, std::move(plan), std::move(header))
      .Execute(std::chrono::duration_cast<std::chrono::seconds>(*shrink_time));
}

}  // namespace

void AddCampaign(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<CampaignFlags>();
  const CliCommand campaign = app.Add("campaign", "Run many seeds, spread over the scenarios.");
  campaign.Footer(
      "Ctrl-C stops the campaign and prints the report so far. --resume continues a campaign\n"
      "that has an --out directory. Shards can run on any machine. `merge` makes one "
      "report\n"
      "from their directories.");
  AddFlags(campaign, flags.get());
  program.hooks->AddCampaignFlags(campaign);
  campaign.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
