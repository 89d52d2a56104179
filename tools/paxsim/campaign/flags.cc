#include "tools/paxsim/campaign/flags.h"

#include <cstdlib>
#include <fstream>
#include <memory>
#include <sstream>
#include <utility>

#include "absl/strings/str_join.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "net/node/settings/units.h"
#include "scenarios/writer.h"
#include "sim/campaign/digest.h"
#include "sim/store/bugs/canary_bugs.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/guest_flags.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::paxsim {
namespace {

constexpr uint64_t kSeedsByDefault = 1000;

absl::Status FillTimes(const CampaignFlags& flags, CampaignPlan* plan, CampaignHeader* header) {
  ASSIGN_OR_RETURN(plan->run_limit, ParseTimeFlag("--run-limit", flags.run_limit));
  if (!flags.time.empty()) {
    ASSIGN_OR_RETURN(plan->budget, ParseTimeFlag("--time", flags.time));
    header->time_ms = static_cast<uint64_t>(plan->budget->count());
  }
  plan->seeds = flags.seeds;
  if (!flags.seeds.has_value() && flags.time.empty()) plan->seeds = kSeedsByDefault;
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

absl::Status FillScenarios(const CampaignFlags& flags, CampaignPlan* plan, CampaignHeader* header) {
  ASSIGN_OR_RETURN(plan->scenarios, ReadScenarios(flags.scenarios));
  for (NamedScenario& named : plan->scenarios) {
    if (!SetBuggify(header->buggify, &named.scenario)) {
      return absl::InvalidArgumentError("--buggify needs a chance");
    }
    header->scenarios.push_back({named.path, DigestOf(scenarios::WriteScenario(named.scenario))});
  }
  header->title =
      flags.scenarios.empty() ? "all built-in scenarios" : absl::StrJoin(flags.scenarios, " ");
  if (flags.canary_one_in == 0) return absl::OkStatus();
  absl::StatusOr<NamedScenario> swarm = ReadScenario(kCanaryScenario);
  if (!swarm.ok()) {
    return absl::NotFoundError(std::string(swarm.status().message()) +
                               "; canaries run there: --canary 0 does without them");
  }
  plan->canaries = Canaries(flags.canary_one_in, CanaryBugs(), *std::move(swarm));
  return absl::OkStatus();
}

// Returns the command that repeats the campaign in one process, without --shard and --out.
std::string CommandOf(const CampaignFlags& flags, const CampaignPlan& plan) {
  std::string command = ShellQuoted(plan.program) + " campaign";
  for (const std::string& scenario : flags.scenarios) command += " " + ShellQuoted(scenario);
  if (plan.seeds.has_value()) command += " --seeds " + std::to_string(*plan.seeds);
  if (!flags.time.empty()) command += " --time " + ShellQuoted(flags.time);
  command += " --first-seed " + std::to_string(flags.first_seed);
  const CampaignFlags defaults;
  if (flags.canary_one_in != defaults.canary_one_in) {
    command += " --canary " + std::to_string(flags.canary_one_in);
  }
  if (flags.rerun_one_in != defaults.rerun_one_in) {
    command += " --rerun " + std::to_string(flags.rerun_one_in);
  }
  if (flags.plain) command += " --plain";
  if (!flags.buggify.empty()) command += " --buggify " + ShellQuoted(flags.buggify);
  if (!flags.bug.empty()) command += " --bug " + ShellQuoted(flags.bug);
  for (const std::string& guest : flags.guests) command += " --guest " + ShellQuoted(guest);
  if (flags.require_sometimes) command += " --require-sometimes";
  return command;
}

void AddScopeOptions(const CliCommand& campaign, CampaignFlags* flags) {
  campaign.Texts("SCENARIO", &flags->scenarios,
                 "Scenario files, directories or names; default: all built-in scenarios");
  campaign.Number(
      "--seeds", &flags->seeds,
      "Number of runs over all scenarios and shards; default: 1000, or no limit with --time");
  campaign.Text("--time", &flags->time, "Start new runs for this long, such as 10m");
  campaign.Text("--run-limit", &flags->run_limit, "A run that takes longer fails as a hang");
  campaign.Number("--first-seed", &flags->first_seed, "The first seed; the others follow it");
  campaign.Text("--shard", &flags->shard,
                "Run only this part, such as 3/8; default: what GoogleTest, Slurm or Kubernetes "
                "set in the environment");
  campaign.Number("--jobs", &flags->jobs, "Number of processes; does not change the results", 1,
                  1024);
}

void AddCheckOptions(const CliCommand& campaign, CampaignFlags* flags) {
  campaign.Number(
      "--canary", &flags->canary_one_in,
      "About one seed in N runs with a planted bug, to test that the campaign finds it; 0: none");
  campaign.Number(
      "--rerun", &flags->rerun_one_in,
      "One seed in N runs again in another process, and both runs must be equal; 0: none");
  campaign
      .Text("--rerun-with", &flags->rerun_with,
            "Use this binary for the second run: the paxsim of another build")
      .ExistingFile();
  campaign.Flag("--require-sometimes", &flags->require_sometimes,
                "Fail if no run reaches some rare branch of the catalogue");
  campaign.Text("--buggify", &flags->buggify,
                "Chance that each rare but legal choice is enabled, such as 25%");
  AddGuestFlags(campaign, &flags->guests);
  campaign.Text(
      "--bug", &flags->bug,
      "Run all seeds with this planted bug, to see a campaign that fails (`paxsim bugs --list`)");
  campaign.Flag("--plain", &flags->plain,
                "Run exactly the object files of the real node: without rare choices (--buggify), "
                "and without counting rare branches");
}

void AddOutputOptions(const CliCommand& campaign, CampaignFlags* flags) {
  const Argument out = campaign.Text("--out", &flags->out,
                                     "Directory for the results. At the end it also contains "
                                     "report.html, junit.xml, summary.json, and one stored failure "
                                     "of each kind with its trace. A shard uses a subdirectory");
  campaign.Flag("--resume", &flags->resume, "Continue the campaign that is in --out").Needs(out);
  const Argument known = campaign.Text(
      "--known", &flags->known,
      "Compare with the campaign in this --out directory: which failures are new, known or gone");
  campaign
      .Text("--fail-on", &flags->fail_on,
            "all or new: whether failures that --known has already seen make the campaign fail")
      .Needs(known);
  campaign.Text("--shrink", &flags->shrink_time,
                "Spend at most this long on shrinking the stored failures; 0s: do not shrink");
  campaign.Flag("--json", &flags->json, "Print the summary as JSON");
}

}  // namespace

absl::StatusOr<std::chrono::milliseconds> ParseTimeFlag(const std::string& flag,
                                                        const std::string& text) {
  const absl::StatusOr<Duration> time = settings::ParseDuration(text);
  if (time.ok()) return std::chrono::milliseconds(time->ns / 1'000'000);
  return absl::InvalidArgumentError(flag + ": " + std::string(time.status().message()));
}

void AddFlags(const CliCommand& campaign, CampaignFlags* flags) {
  AddScopeOptions(campaign, flags);
  AddCheckOptions(campaign, flags);
  AddOutputOptions(campaign, flags);
}

absl::Status MakePlan(const CampaignFlags& flags, const std::string& program, CampaignPlan* plan,
                      CampaignHeader* header) {
  plan->program = program;
  plan->first_seed = flags.first_seed;
  plan->jobs = flags.jobs;
  plan->rerun_one_in = flags.rerun_one_in;
  plan->rerun_with = flags.rerun_with;
  header->build = BuildOfThisProgram();
  header->first_seed = flags.first_seed;
  header->rerun_one_in = flags.rerun_one_in;
  header->canary_one_in = flags.canary_one_in;
  header->plain = flags.plain;
  header->buggify = flags.plain ? "0" : flags.buggify;
  header->require_sometimes = flags.require_sometimes;
  header->bug = flags.bug;
  plan->bug = sim::ActivePlantedBug();
  if (!header->buggify.empty()) plan->run_flags = {"--buggify", header->buggify};
  if (!flags.bug.empty()) plan->run_flags.insert(plan->run_flags.end(), {"--bug", flags.bug});
  for (const std::string& guest : flags.guests) {
    std::ostringstream bytes;  // A different build at the same path counts as a different guest.
    bytes << std::ifstream(guest.substr(guest.find('=') + 1), std::ios::binary).rdbuf();
    header->guests += (header->guests.empty() ? "" : " ") + guest + "#" + DigestOf(bytes.str());
    plan->run_flags.insert(plan->run_flags.end(), {"--guest", guest});
  }
  sim::Guests tried;
  RETURN_IF_ERROR(SetGuests(flags.guests, &tried));
  header->unjudged = tried.Unjudged();
  if (!tried.empty()) {
    plan->start_guests = [programs = flags.guests] {
      auto guests = std::make_unique<sim::Guests>();
      CHECK(SetGuests(programs, guests.get()).ok());
      return guests;
    };
  }
  RETURN_IF_ERROR(FillTimes(flags, plan, header));
  RETURN_IF_ERROR(FillShard(flags, plan, header));
  RETURN_IF_ERROR(FillScenarios(flags, plan, header));
  header->command = CommandOf(flags, *plan);
  return absl::OkStatus();
}

}  // namespace paxosstore::paxsim
