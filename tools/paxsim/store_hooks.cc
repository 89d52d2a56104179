#include "tools/paxsim/store_hooks.h"

#include <cstdio>
#include <fstream>
#include <sstream>

#include "absl/strings/str_replace.h"
#include "core/base/status_macros.h"
#include "reports/store/run_summary.h"
#include "scenarios/schedule_file.h"
#include "scenarios/writer.h"
#include "sim/lib/campaign/digest.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/run/bugs/canary.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_case.h"
#include "tools/paxsim/guest_flags.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::sim {
namespace {

constexpr char kBuggifyHelp[] = "Chance that each rare but legal choice is enabled, such as 25%";
constexpr char kBugHelp[] = "Run with this planted bug (`paxsim bugs --list`)";

// Prints what the seed draws from a swarm scenario: cluster, workload, faults and knobs.
void PrintDraw(const sim::Scenario& drawn) {
  // The many thresholds share one line.
  std::istringstream lines(
      absl::StrReplaceAll(scenarios::WriteScenario(drawn), {{"\nthreshold {", " threshold {"}}));
  std::printf("the seed draws\n");
  for (std::string line; std::getline(lines, line);) std::printf("  %s\n", line.c_str());
}

// Returns the values of --guest with digests of their binaries, so that a different build at the
// same path counts as a different guest.
std::string GuestsWithDigests(const std::vector<std::string>& guests) {
  std::string text;
  for (const std::string& guest : guests) {
    std::ostringstream bytes;
    bytes << std::ifstream(guest.substr(guest.find('=') + 1), std::ios::binary).rdbuf();
    text += (text.empty() ? "" : " ") + guest + "#" + DigestOf(bytes.str());
  }
  return text;
}

}  // namespace

void StoreHooks::AddRunFlags(const CliCommand& run) {
  AddHistoryFlags(run, &history_flags_);
  dump_.AddTo(run);
  run.Text("--buggify", &flags_.buggify, kBuggifyHelp);
  AddGuestFlags(run, &flags_.guests);
  run.Text("--bug", &flags_.bug, kBugHelp);
}

void StoreHooks::AddCampaignFlags(const CliCommand& campaign) {
  campaign.Number(
      "--canary", &canary_one_in_,
      "About one seed in N runs with a planted bug, to test that the campaign finds it; 0: none");
  campaign.Text("--buggify", &flags_.buggify, kBuggifyHelp);
  AddGuestFlags(campaign, &flags_.guests);
  campaign.Text(
      "--bug", &flags_.bug,
      "Run all seeds with this planted bug, to see a campaign that fails (`paxsim bugs --list`)");
}

void StoreHooks::AddShrinkFlags(const CliCommand& shrink, const Argument& seed) {
  shrink.Text("--bug", &flags_.bug, kBugHelp).Needs(seed);
  shrink.Text("--buggify", &flags_.buggify, "As in `run`").Needs(seed);
}

std::vector<std::string> StoreHooks::FlagsToRepeat(Command command) const {
  std::vector<std::string> arguments;
  const auto add = [&arguments](const char* flag, const std::string& value) {
    if (!value.empty()) arguments.insert(arguments.end(), {flag, value});
  };
  if (command == Command::kCampaign && canary_one_in_ != default_canary_one_in_) {
    add("--canary", std::to_string(canary_one_in_));
  }
  add("--buggify", flags_.buggify);
  add("--bug", flags_.bug);
  for (const std::string& guest : flags_.guests) add("--guest", guest);
  return arguments;
}

std::optional<int> StoreHooks::Begin(Command) {
  subject_.set_flags({flags_.buggify, flags_.bug, flags_.guests});
  return SwitchBugOn(flags_.bug, "--bug");
}

std::optional<int> StoreHooks::Prepare(const sim::Case& scenario, uint64_t,
                                       const std::string& source) {
  return SwitchBugOn(sim::StoreCase::Of(scenario).bug(), source + ": bug");
}

std::optional<CommandHooks::ShownRun> StoreHooks::Show(const sim::Case& scenario, uint64_t seed,
                                                       const sim::RunSettings& settings,
                                                       const std::string& replay) {
  const sim::StoreCase& store = sim::StoreCase::Of(scenario);
  const sim::Scenario drawn = sim::DrawSwarm(store.scenario(), seed);
  sim::Guests guests;
  if (const absl::Status set = SetGuests(flags_.guests, &guests); !set.ok()) {
    Refuse(set);
    return std::nullopt;
  }
  sim::RunOptions options;
  options.guests = guests.empty() ? nullptr : &guests;
  options.history = !history_flags_.path.empty();
  if (!dump_.Prepare(drawn.world.nodes, &options)) return std::nullopt;
  if (store.scenario().swarm) PrintDraw(drawn);
  for (const std::string& part : guests.Unjudged()) std::printf("not judged  %s\n", part.c_str());
  sim::Trace trace;
  sim::RunSettings recorded = settings;
  if (dump_.wanted() && recorded.recording == nullptr) recorded.recording = &trace;
  sim::RunReport report = store.RunWith(seed, recorded, std::move(options));
  history_ = std::exchange(report.history, std::nullopt);
  const std::string summary =
      reports::RunSummary(report, replay) + (dump_.wanted() ? dump_.Text(*recorded.recording) : "");
  return ShownRun{std::move(report), summary};
}

bool StoreHooks::WriteRunFiles() {
  return !history_.has_value() || WriteHistoryTo(history_flags_, *history_);
}

void StoreHooks::CompleteTrace(sim::Trace* trace) const {
  if (!trace->failure.has_value()) return;
  trace->failure->promise = sim::PromiseOf(trace->failure->failure.oracle);
}

absl::Status StoreHooks::CompleteCampaign(CampaignPlan* plan, CampaignHeader* header) {
  sim::Guests tried;
  RETURN_IF_ERROR(SetGuests(flags_.guests, &tried));
  header->unjudged = tried.Unjudged();
  header->settings = {{"--buggify", flags_.buggify},
                      {"--bug", flags_.bug},
                      {"--guest", GuestsWithDigests(flags_.guests)}};
  header->catalogue = sim::StoreCatalogue();
  header->catalogue.canaries = CanaryCatalogue();
  header->canary_one_in = canary_one_in_;
  if (canary_one_in_ == 0) return absl::OkStatus();
  RETURN_IF_ERROR(RequirePlantedBugs("--canary"));
  absl::StatusOr<NamedScenario> swarm = ReadScenario(kCanaryScenario);
  if (!swarm.ok()) {
    return absl::NotFoundError(std::string(swarm.status().message()) +
                               "; canaries run there: --canary 0 does without them");
  }
  const Canaries canaries(canary_one_in_, CanaryBugs(), *std::move(swarm));
  plan->canary_of = [canaries](uint64_t seed) { return canaries.RunOf(seed); };
  return absl::OkStatus();
}

std::optional<int> StoreHooks::ReplayOtherFile(const std::string& file, bool in_words,
                                               TraceOutput& trace) {
  if (!file.ends_with(scenarios::kScheduleEnding)) return std::nullopt;
  if (in_words || dump_.wanted()) {
    return Refuse(file + ": a schedule already lists what happens, move by move: read the file");
  }
  return ReplaySchedule(file, trace, program_);
}

std::optional<int> StoreHooks::ShrinkOtherFile(const std::string& file) {
  if (!file.ends_with(scenarios::kScheduleEnding)) return std::nullopt;
  return Refuse(file +
                ": `explore` has already removed every move that the schedule does not need");
}

}  // namespace paxosstore::sim
