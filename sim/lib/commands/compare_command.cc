// paxsim compare: the same seeds in two builds. Each build runs a campaign, and this command
// compares their results files.
#include <paxsim/runtime/command_line.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>

#include "absl/cleanup/cleanup.h"
#include "absl/strings/str_cat.h"
#include "core/base/status_macros.h"
#include "sim/lib/campaign/results_file.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/run_flags.h"
#include "sim/lib/reports/campaign/comparison.h"

namespace paxsim {
namespace {

struct CompareFlags {
  std::string other;
  std::vector<std::string> scenarios, budgets;
  uint64_t seeds = 100, first_seed = 1;
  std::optional<uint32_t> jobs;
};

struct RunsOfBuild {
  std::map<uint64_t, RunRecord> by_seed;
  std::map<std::string, std::string> names;  // the name of each scenario, by its path
};

// The campaign shows its progress and its errors on the standard error stream of this process.
absl::StatusOr<RunsOfBuild> RunBuild(const std::string& binary, const CompareFlags& flags,
                                     const std::string& folder) {
  std::fprintf(stderr, "running %s seeds in %s\n", std::to_string(flags.seeds).c_str(),
               binary.c_str());
  const std::string command = absl::StrCat(
      "exec ", ShellQuoted(std::filesystem::absolute(binary).string()), " campaign",
      QuotedArguments(flags.scenarios), " --seeds ", flags.seeds, " --first-seed ",
      flags.first_seed, flags.jobs.has_value() ? absl::StrCat(" --jobs ", *flags.jobs) : "",
      " --shard 1/1 --rerun 0 --shrink 0s --out ", ShellQuoted(folder), " >/dev/null");
  const int status = std::system(command.c_str());
  RunsOfBuild runs;
  const auto header = ReadResults(folder + "/" + kResultsName,
                                  [&runs](const RunRecord& run) { runs.by_seed[run.seed] = run; });
  if (!WIFEXITED(status) || WEXITSTATUS(status) > kFailureFound || !header.ok())
    return absl::UnknownError(binary + ": did not complete a campaign that this build can read");
  for (const auto& scenario : header->scenarios) runs.names[scenario.path] = scenario.name;
  for (const auto& [seed, run] : runs.by_seed) {
    if (run.answered > 0 && !run.performance.has_value())
      return absl::FailedPreconditionError(binary + ": is too old to record costs and latencies");
  }
  return runs;
}

bool IsMeasured(const RunRecord& run) {
  return run.canary.empty() && !run.failure.has_value() && run.answered > 0;
}

int PrintComparison(const std::vector<reports::RunPair>& pairs, const reports::Budgets& budgets,
                    const CompareFlags& flags, const CommandContext& program) {
  const auto equal = std::ranges::count_if(
      pairs, [](const auto& pair) { return pair.own.trace_hash == pair.other.trace_hash; });
  std::string text =
      absl::StrCat(pairs.size(), " of ", flags.seeds, " seeds compared, in virtual time; ", equal,
                   " have the same trace in both builds\n");
  if (pairs.size() < flags.seeds)
    text += "left out: canaries, and runs that failed or answered nothing\n";
  const reports::Comparison comparison = reports::CompareBuilds(pairs, budgets);
  text += comparison.table;
  for (const std::string& line : comparison.exceeded) text += "OVER BUDGET: " + line + "\n";
  if (!budgets.empty() && comparison.exceeded.empty()) text += "all budgets are kept\n";
  if (const reports::RunPair* const worst = comparison.worst) {
    const std::string run =
        absl::StrCat(" run ", ShellQuoted(worst->own.scenario), " --seed ", worst->own.seed, "\n");
    text += "the run with the largest rise:\n  " + ShellQuoted(flags.other) + run + "  " +
            ShellQuoted(program.name) + run;
  }
  std::printf("%s", text.c_str());
  return comparison.exceeded.empty() ? kPassed : kFailureFound;
}

absl::StatusOr<int> ExecuteCompare(const CompareFlags& flags, const CommandContext& program) {
  const absl::StatusOr<reports::Budgets> budgets = reports::ParseBudgets(flags.budgets);
  if (!budgets.ok()) return Refuse(absl::StrCat("--budget ", budgets.status().message()));
  std::error_code ignored;
  std::string folder = std::filesystem::temp_directory_path(ignored) / "paxsim-compare-XXXXXX";
  if (::mkdtemp(folder.data()) == nullptr) return Refuse(folder + ": cannot be created");
  const absl::Cleanup remove = [&] { std::filesystem::remove_all(folder, ignored); };
  const std::string self = std::filesystem::read_symlink("/proc/self/exe", ignored);
  ASSIGN_OR_RETURN(RunsOfBuild others, RunBuild(flags.other, flags, folder + "/other"));
  ASSIGN_OR_RETURN(RunsOfBuild owns, RunBuild(self, flags, folder + "/own"));
  std::vector<reports::RunPair> pairs;
  bool has_new_failure = false;
  for (const auto& [seed, own] : owns.by_seed) {
    const RunRecord& other = others.by_seed[seed];
    if (other.events == 0 || other.failure.has_value() || !other.canary.empty() ||
        !own.canary.empty())
      continue;
    if (owns.names[own.scenario] != others.names[other.scenario]) {
      return Refuse(absl::StrCat("seed ", seed, " runs ", own.scenario, " here and ",
                                 other.scenario,
                                 " in the other build; name scenarios that both have"));
    }
    if (IsMeasured(own) && IsMeasured(other)) pairs.push_back({other, own});
    if (!own.failure.has_value()) continue;
    std::printf("FAILED only in this build: %s\n", own.replay.c_str());
    has_new_failure = true;
  }
  const int code = pairs.empty() ? Refuse("no seed passed with an answer in both builds")
                                 : PrintComparison(pairs, *budgets, flags, program);
  return has_new_failure ? int{kFailureFound} : code;
}

}  // namespace

void AddCompare(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<CompareFlags>();
  const CliCommand compare =
      app.Add("compare", "Run the same seeds in another build, and compare costs and latencies.");
  compare.Footer(
      "Metrics: messages, message-bytes, syncs and disk-bytes for each answered operation; p50,\n"
      "p90, p99 and gap (the longest time without an answer) as geometric means over the runs;\n"
      "gap-max of all runs. All times are virtual, so the load of the machine does not matter.\n"
      "Exit codes: 0 passed, 1 over budget or a seed fails only in this build, 2 not compared.");
  compare
      .Text("OTHER_BINARY", &flags->other,
            "The build to compare with, such as that of the main branch")
      .Required()
      .ExistingFile();
  compare.Texts("SCENARIO", &flags->scenarios, "As in `campaign`; default: all built-in scenarios");
  compare.Number("--seeds", &flags->seeds, "Number of runs in each build", 1);
  compare.Number("--first-seed", &flags->first_seed, "The first seed; the others follow it");
  compare.Number("--jobs", &flags->jobs, "Number of processes; default: one for each core", 1,
                 1024);
  compare.Texts("--budget", &flags->budgets,
                "Fail if a metric rises by more than this, such as syncs=2%,p99=10%");
  compare.Runs([flags, program] {
    const absl::StatusOr<int> code = ExecuteCompare(*flags, program);
    return code.ok() ? *code : Refuse(code.status());
  });
}

}  // namespace paxsim
