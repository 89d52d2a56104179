#include "sim/lib/commands/campaign/flags.h"

#include <paxsim/runtime/units.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>

#include "absl/strings/str_join.h"
#include "core/base/status_macros.h"
#include "sim/lib/campaign/digest.h"
#include "sim/lib/campaign/rotation.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/version.h"

namespace paxsim {
namespace {

constexpr uint64_t kSeedsByDefault = 1000;

absl::Status FillTimes(const CampaignFlags& flags, CampaignPlan* plan, CampaignHeader* header) {
  ASSIGN_OR_RETURN(plan->run_limit, ParseTimeFlag("--run-limit", flags.run_limit));
  if (!flags.time.empty()) {
    ASSIGN_OR_RETURN(plan->budget, ParseTimeFlag("--time", flags.time));
    header->time_ms = static_cast<uint64_t>(plan->budget->count());
  }
  plan->seeds = flags.seeds;
  if (!flags.seeds.has_value() && flags.time.empty()) {
    plan->seeds = std::max(kSeedsByDefault, SeedsForAllScenarios(plan->scenarios));
  }
  header->seeds = plan->seeds;
  return absl::OkStatus();
}

absl::Status FillShard(const CampaignFlags& flags, CampaignPlan* plan, CampaignHeader* header) {
  if (!flags.shard.empty()) {
    ASSIGN_OR_RETURN(plan->shard, ParseShard(flags.shard));
  } else {
    ASSIGN_OR_RETURN(const std::optional<CampaignShard> told, ShardFromEnvironment(&::getenv));
    plan->shard = told.value_or(CampaignShard());
    // Creating this file signals to GoogleTest runners that the program supports sharding.
    const char* heeded = ::getenv("GTEST_SHARD_STATUS_FILE");
    if (plan->shard.source == "GTEST_SHARD_INDEX" && heeded != nullptr) std::ofstream file(heeded);
  }
  header->shard = plan->shard;
  return absl::OkStatus();
}

absl::Status FillScenarios(const CampaignFlags& flags, const Subject& subject, CampaignPlan* plan,
                           CampaignHeader* header) {
  ASSIGN_OR_RETURN(plan->scenarios, subject.Find(flags.scenarios));
  if (plan->scenarios.empty()) return absl::NotFoundError("there is no scenario to run");
  for (const auto& [path, scenario] : plan->scenarios) {
    header->scenarios.push_back(
        {path, DigestOf(subject.DefinitionOf(*scenario)), scenario->name()});
  }
  header->title =
      flags.scenarios.empty() ? "all built-in scenarios" : absl::StrJoin(flags.scenarios, " ");
  header->catalogue = CatalogueOf(BuiltInFaultKinds(), subject.RareBranches());
  header->catalogue.cases_differ = true;
  return absl::OkStatus();
}

// Returns the command that repeats the campaign in one process, without --shard and --out.
std::string CommandOf(const CampaignFlags& flags, const CampaignPlan& plan,
                      const CommandHooks& hooks) {
  std::string command = ShellQuoted(plan.program) + " campaign";
  for (const std::string& scenario : flags.scenarios) command += " " + ShellQuoted(scenario);
  if (plan.seeds.has_value()) command += " --seeds " + std::to_string(*plan.seeds);
  if (!flags.time.empty()) command += " --time " + ShellQuoted(flags.time);
  command += " --first-seed " + std::to_string(flags.first_seed);
  if (flags.rerun_one_in != kRerunOneInByDefault) {
    command += " --rerun " + std::to_string(flags.rerun_one_in);
  }
  command += QuotedArguments(
      flags.settings.Arguments(hooks.FlagsToRepeat(CommandHooks::Command::kCampaign)));
  if (flags.require_sometimes) command += " --require-sometimes";
  return command;
}

void AddScopeOptions(const CliCommand& campaign, CampaignFlags* flags) {
  campaign.Texts(
      "SCENARIO", &flags->scenarios,
      "Names of scenarios, or their files or directories; default: all built-in scenarios");
  campaign.Number("--seeds", &flags->seeds,
                  "Number of runs over all scenarios and shards; default: 1000, or more if each "
                  "scenario needs that for a run; no limit with --time");
  campaign.Text("--time", &flags->time, "Start new runs for this long, such as 10m");
  campaign.Text("--run-limit", &flags->run_limit, "A run that takes longer fails as a hang");
  campaign.Number("--first-seed", &flags->first_seed, "The first seed; the others follow it");
  campaign.Text("--shard", &flags->shard,
                "Run only this part, such as 3/8; default: what GoogleTest, Slurm or Kubernetes "
                "set in the environment");
  campaign.RepeatedText("--stored", &flags->stored,
                        "Replay this stored failure, or all in this directory, before the seeds; "
                        "may be repeated. Those of --known are replayed without this flag");
  campaign.Flag("--fail-fast", &flags->fail_fast,
                "Start no more seeds after a failure that makes the campaign fail");
  campaign.Number("--jobs", &flags->jobs, "Number of processes; does not change the results", 1,
                  1024);
}

void AddCheckOptions(const CliCommand& campaign, CampaignFlags* flags) {
  campaign.Number(
      "--rerun", &flags->rerun_one_in,
      "One seed in N runs again in another process, and both runs must be equal; 0: none");
  campaign
      .Text("--rerun-with", &flags->rerun_with,
            "Use this binary for the second run, such as another build of this program")
      .ExistingFile();
  campaign.Flag("--require-sometimes", &flags->require_sometimes,
                "Fail if no run reaches some rare branch of the catalogue");
  flags->settings.AddContinuePast(campaign);
}

void AddOutputOptions(const CliCommand& campaign, CampaignFlags* flags) {
  const Argument out = campaign.Text("--out", &flags->out,
                                     "Directory for the results. At the end it also contains "
                                     "report.html, junit.xml, summary.json, and one stored failure "
                                     "of each kind with its trace. A shard uses a subdirectory");
  campaign.Flag("--resume", &flags->resume, "Continue the campaign that is in --out").Needs(out);
  flags->known.AddTo(campaign);
  campaign.Text("--shrink", &flags->shrink_time,
                "Spend at most this long on shrinking the stored failures; 0s: do not shrink");
  campaign.Flag("--json", &flags->json, "Print the summary as JSON");
  campaign.Flag("--list", &flags->list,
                "Run nothing, but print the command for each seed of all shards, as it would run "
                "without canaries");
}

}  // namespace

absl::StatusOr<std::chrono::milliseconds> ParseTimeFlag(const std::string& flag,
                                                        const std::string& text) {
  const absl::StatusOr<Duration> time = units::ParseDuration(text);
  if (time.ok()) return std::chrono::milliseconds(time->ns / 1'000'000);
  return absl::InvalidArgumentError(flag + ": " + std::string(time.status().message()));
}

void KnownFlags::AddTo(const CliCommand& command) {
  const Argument known = command.Text(
      "--known", &folder,
      "Compare with the campaign in this --out directory: which failures are new, known or gone");
  command
      .Text("--fail-on", &fail_on,
            "all or new: with new, known failures change neither the verdict nor the exit code, "
            "and are skipped tests in junit.xml")
      .Needs(known);
}

absl::StatusOr<std::optional<KnownFailures>> KnownFlags::Load(const std::string& out) const {
  if (fail_on != "all" && fail_on != "new")
    return absl::InvalidArgumentError("--fail-on " + fail_on + ": expected all or new");
  if (folder.empty()) return std::optional<KnownFailures>();
  std::error_code ignored;
  if (std::filesystem::equivalent(folder, out, ignored))
    return absl::InvalidArgumentError("--known names the directory of this campaign itself");
  ASSIGN_OR_RETURN(KnownFailures known, KnownFailures::Load(folder));
  return std::optional(std::move(known));
}

void AddFlags(const CliCommand& campaign, CampaignFlags* flags) {
  AddScopeOptions(campaign, flags);
  AddCheckOptions(campaign, flags);
  AddOutputOptions(campaign, flags);
}

absl::Status MakePlan(const CampaignFlags& flags, const CommandContext& program, CampaignPlan* plan,
                      CampaignHeader* header) {
  plan->program = program.name;
  plan->first_seed = flags.first_seed;
  plan->jobs = flags.jobs;
  plan->rerun_one_in = flags.rerun_one_in;
  plan->rerun_with = flags.rerun_with;
  header->build = BuildOfThisProgram();
  header->commit = ProgramCommit();
  header->first_seed = flags.first_seed;
  header->rerun_one_in = flags.rerun_one_in;
  header->require_sometimes = flags.require_sometimes;
  ASSIGN_OR_RETURN(const RunSettings settings, flags.settings.Parse());
  plan->continue_past = header->continue_past = settings.continue_past;
  plan->run_flags =
      flags.settings.Arguments(program.hooks->FlagsToRepeat(CommandHooks::Command::kRun));
  RETURN_IF_ERROR(FillShard(flags, plan, header));
  RETURN_IF_ERROR(FillScenarios(flags, *program.subject, plan, header));
  RETURN_IF_ERROR(FillTimes(flags, plan, header));
  header->command = CommandOf(flags, *plan, *program.hooks);
  return program.hooks->CompleteCampaign(plan, header);
}

}  // namespace paxsim
