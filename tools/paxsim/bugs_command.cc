// paxsim bugs: measures which planted bugs the stock campaign finds.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/os/replace_file.h"
#include "sim/store/run/bugs/canary.h"
#include "sim/store/run/bugs/measurement.h"
#include "sim/store/run/bugs/table.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/scenario_files.h"
#include "tools/paxsim/store_subject.h"

namespace paxosstore::sim {
namespace {

// A change that gives every seed a new schedule also changes how many bugs a range of seeds finds.
// --verify tolerates a loss of this many percent.
constexpr uint64_t kVerifyTolerancePercent = 5;
constexpr uint64_t kCanarySeedMax = 5;

struct BugsFlags {
  std::vector<std::string> bugs;
  BugSearchOptions search;
  std::string time;
  std::string run_limit = "10s";
  uint32_t jobs = std::max(1u, std::thread::hardware_concurrency());
  bool verify = false;
  bool canaries = false;
  bool list = false;
  std::string data;
  std::string document;
};

void PrintCatalogue() {
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    absl::PrintF("%-30s %s%s\n", std::string(info.name), std::string(info.mechanism),
                 info.anchor.empty() ? "" : " (" + std::string(info.anchor) + ")");
  }
}

absl::StatusOr<BugTable> LoadBugTable(const std::string& path) {
  if (path.empty() || !std::filesystem::exists(path)) return BuiltInBugTable();
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  absl::StatusOr<BugTable> table = ParseBugTable(text.str());
  if (table.ok()) return table;
  return absl::InvalidArgumentError(path + ": " + std::string(table.status().message()));
}

absl::Status SaveBugTable(const BugTable& table, const std::string& path) {
  return path.empty() ? absl::OkStatus() : ReplaceFile(path, BugTableJson(table));
}

// Returns the names of the bugs that `flags` selects.
absl::StatusOr<std::vector<std::string>> SelectBugs(const BugsFlags& flags, const BugTable& table) {
  for (const std::string& name : flags.bugs) {
    if (sim::FindPlantedBug(name).has_value()) continue;
    return absl::NotFoundError("--bug: no planted bug is called " + name + "; see `bugs --list`");
  }
  std::vector<std::string> names;
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    const std::string name(info.name);
    if (!flags.bugs.empty() && std::ranges::count(flags.bugs, name) == 0) continue;
    if (!flags.verify || table.at(name).found()) names.push_back(name);
  }
  return names;
}

// Returns the bugs of `names` without those in the simulator itself, which no campaign can find.
// Activated together with other bugs, they would hide those.
std::vector<PlantedBug> FindableBugs(const std::vector<std::string>& names, const BugTable& table) {
  std::vector<PlantedBug> bugs;
  for (const std::string& name : names) {
    if (table.at(name).kind != BugKind::kSimulator) bugs.push_back(sim::FindPlantedBug(name)->bug);
  }
  return bugs;
}

// Returns whether the bug may be found often enough to be a canary. A bug that half of the runs
// find is nearly always found by one of the first seeds.
bool MayBeCanary(const BugRow& row) {
  return row.hits > 0 || (row.found() && row.seeds.front() <= kCanarySeedMax);
}

// Searches for `bugs` and records the results in `table`. Returns the number of seeds that fail
// without a planted bug.
absl::StatusOr<uint64_t> SearchForBugs(const BugsFlags& flags, const std::vector<PlantedBug>& bugs,
                                       BugTable* table) {
  BugSearchOptions options = flags.search;
  ASSIGN_OR_RETURN(options.run_limit, ParseTimeFlag("--run-limit", flags.run_limit));
  if (!flags.time.empty()) {
    ASSIGN_OR_RETURN(options.time, ParseTimeFlag("--time", flags.time));
  }
  if (bugs.empty()) return 0;
  CampaignPlan stock;
  ASSIGN_OR_RETURN(stock.scenarios, StoreSubject().Find({}));
  const auto is_named = [&](const sim::NamedCase& named) {
    return named.scenario->name() == options.scenario;
  };
  if (!options.scenario.empty() && std::ranges::none_of(stock.scenarios, is_named)) {
    return absl::NotFoundError("--scenario: no built-in scenario is called " + options.scenario);
  }
  stock.rerun_one_in = kRerunOneInByDefault;
  stock.jobs = flags.jobs;
  BugMeasurement measurement(stock, options, bugs, table,
                             [&] { return SaveBugTable(*table, flags.data); });
  RETURN_IF_ERROR(measurement.TryKeptSeeds());
  RETURN_IF_ERROR(measurement.Search());
  return measurement.clean_failures();
}

// Prints the bugs of `names` that were not found, and returns their number.
size_t PrintMissedBugs(const std::vector<std::string>& names, const BugTable& table) {
  size_t missed = 0;
  for (const std::string& name : names) {
    const BugRow& row = table.at(name);
    if (row.found()) continue;
    ++missed;
    absl::PrintF("missed  %-32s %s%s\n", name,
                 row.searched == 0
                     ? "not searched"
                     : absl::StrFormat("reached by %d of %d seeds", row.reached, row.searched),
                 row.test.empty() ? "" : "; ctest -R " + row.test);
  }
  return missed;
}

bool TableStillHolds(const BugTable& before, const BugTable& after, uint64_t last_seed) {
  const uint64_t wanted = ScoreOf(before, last_seed).found * (100 - kVerifyTolerancePercent) / 100;
  const uint64_t found = ScoreOf(after).found;
  const auto lost_canaries = std::ranges::count_if(
      after, [](const auto& entry) { return entry.second.hits > 0 && !entry.second.found(); });
  absl::PrintF("%d of %d bugs in the product found again (%d required); %d canaries missed\n",
               found, ScoreOf(before).found, wanted, lost_canaries);
  return found >= wanted && lost_canaries == 0;
}

// Runs the measurement that `flags` selects, and returns whether its result meets the requirements.
absl::StatusOr<bool> MeasureBugs(const BugsFlags& flags) {
  ASSIGN_OR_RETURN(const BugTable before, LoadBugTable(flags.data));
  ASSIGN_OR_RETURN(const std::vector<std::string> names, SelectBugs(flags, before));
  std::vector<PlantedBug> bugs = FindableBugs(names, before);
  BugTable table = before;
  if (flags.canaries) {
    std::erase_if(bugs, [&](PlantedBug bug) {
      return flags.bugs.empty() && !MayBeCanary(table.at(std::string(sim::InfoOf(bug).name)));
    });
    ASSIGN_OR_RETURN(const NamedScenario swarm, ReadScenario(kCanaryScenario));
    RETURN_IF_ERROR(MeasureHitRates(swarm, bugs, flags.jobs, &table));
    RETURN_IF_ERROR(SaveBugTable(table, flags.data));
    return true;
  }
  ASSIGN_OR_RETURN(const uint64_t clean_failures, SearchForBugs(flags, bugs, &table));
  const size_t missed = PrintMissedBugs(names, table);
  if (clean_failures > 0) absl::PrintF("%d seeds fail without a planted bug\n", clean_failures);
  if (!flags.bugs.empty()) {
    absl::PrintF("%d of %d planted bugs found\n", names.size() - missed, names.size());
    return clean_failures == 0 && missed == 0;
  }
  if (flags.verify) {
    return TableStillHolds(before, table, flags.search.last_seed) && clean_failures == 0;
  }
  absl::PrintF("%s found; %d %% are required\n", ScoreText(ScoreOf(table)), kFoundPercentMin);
  return clean_failures == 0 && ScoreOf(table).sufficient();
}

absl::StatusOr<bool> WriteBugDocument(const BugsFlags& flags) {
  ASSIGN_OR_RETURN(const BugTable table, LoadBugTable(flags.data));
  if (flags.document == "-") return std::fputs(BugDocument(table).c_str(), stdout) >= 0;
  RETURN_IF_ERROR(ReplaceFile(flags.document, BugDocument(table)));
  return true;
}

int Execute(const BugsFlags& flags) {
  if (flags.list) {
    PrintCatalogue();
    return kPassed;
  }
  const bool measures = flags.document.empty();
  if (const absl::Status has = RequirePlantedBugs("bugs"); measures && !has.ok()) {
    return Refuse(has);
  }
  const absl::StatusOr<bool> passed = measures ? MeasureBugs(flags) : WriteBugDocument(flags);
  if (!passed.ok()) return Refuse(passed.status());
  return *passed ? kPassed : kFailureFound;
}

}  // namespace

absl::Status RequirePlantedBugs(const std::string& source) {
  if (sim::PlantedBugsAreCompiledIn()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      source +
      ": this paxsim contains no planted bugs; `tools/build dev paxsim` builds one that does");
}

std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source) {
  if (bug.empty()) return std::nullopt;
  if (const absl::Status has = RequirePlantedBugs(source); !has.ok()) return Refuse(has);
  const auto info = sim::FindPlantedBug(bug);
  if (!info.has_value()) {
    return Refuse(source + ": no planted bug is called " + bug + "; see `bugs --list`");
  }
  sim::ActivatePlantedBug(info->bug);
  return std::nullopt;
}

void AddBugs(const CliCommand& app) {
  const auto flags = std::make_shared<BugsFlags>();
  const CliCommand bugs =
      app.Add("bugs",
              "Measure which planted bugs the stock campaign finds in its first 3000 seeds. A\n"
              "planted bug is a deliberate mistake in the code, which only test builds contain.");
  bugs.Footer(
      "Seeds that found a bug before are tried first. Exit code 1: a seed fails without a bug, a\n"
      "bug of --bug is missed, or less than 90 % of the bugs in the product are found.");
  bugs.Texts("--bug", &flags->bugs, "Search only for these planted bugs");
  bugs.Number("--first-seed", &flags->search.first_seed, "Begin the search at this seed", 1,
              kMeasuredSeeds);
  bugs.Number("--seeds", &flags->search.last_seed,
              "End the search after this seed; 0: try only the seeds that found a bug before", 0,
              kMeasuredSeeds);
  bugs.Text("--scenario", &flags->search.scenario,
            "Search only the seeds that the stock campaign gives to the scenario of this name");
  bugs.Text("--time", &flags->time, "End the search after this time, such as 2m");
  bugs.Text("--run-limit", &flags->run_limit,
            "A run that takes more CPU time than this counts as a hang");
  bugs.Number("--jobs", &flags->jobs, "Number of processes; with 1 the search is repeatable", 1,
              1024);
  bugs.Flag("--alone", &flags->search.alone,
            "Run each bug alone on every seed that reaches it, not in groups; exact but slow");
  bugs.Flag("--verify", &flags->verify,
            "Look only for the bugs that the table lists as found. Fail if a canary is missed, or "
            "if 5 % fewer bugs are found than the table has up to --seeds");
  bugs.Flag("--canaries", &flags->canaries,
            "Instead of searching, measure which of the bugs that the first seeds have found are "
            "frequent enough to be canaries");
  bugs.Text("--data", &flags->data,
            "Read the table from this file, and keep it up to date; default: the built-in table");
  bugs.Text("--document", &flags->document,
            "Instead of searching, write the page about all planted bugs; -: print it");
  bugs.Flag("--list", &flags->list, "List all planted bugs");
  bugs.Runs([flags] { return Execute(*flags); });
}

}  // namespace paxosstore::sim
