// paxsim real: the workload and the faults of a scenario, with real nodes.
#include <paxsim/os.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

#include "reports/real/real_campaign.h"
#include "reports/real/summary.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/reports/campaign/outputs.h"
#include "sim/store/real/machines.h"
#include "sim/store/real/run.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/history_output.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::sim {
namespace {

namespace fs = std::filesystem;

struct RealFlags {
  std::string scenario;
  uint64_t seed = 1;
  std::string folder;
  real::RealOptions options;
  uint64_t seeds = 1;
  std::string out;
};

constexpr char kAboutReal[] =
    R"(Time is real here, and so are files and processes. So a seed decides what clients ask and
which faults happen when, but not what happens at the same moment: run a seed several times.

Each node has a network of its own if this machine allows it; that needs root, or user
namespaces. A line at the start says which parts of the scenario are skipped, or done in
another way.

Exit codes: 0 passed, 1 a failure was found, 2 bad usage or no run, 3 the checker gave up.)";

// Creates the folder `wanted`, or a temporary folder if `wanted` is empty, and returns its path. On
// failure, prints the reason and returns an empty string.
std::string MakeFolder(const std::string& wanted) {
  std::error_code error;
  if (wanted.empty()) {
    std::string pattern = (fs::temp_directory_path(error) / "paxsim-real-XXXXXX").string();
    if (::mkdtemp(pattern.data()) != nullptr) return pattern;
  } else if (fs::exists(wanted, error) && !fs::is_empty(wanted, error)) {
    std::fprintf(stderr, "--dir: %s is not empty; give a new directory\n", wanted.c_str());
    return "";
  } else if (fs::create_directories(wanted, error); !error) {
    return fs::absolute(wanted).string();
  }
  std::fprintf(stderr, "--dir: cannot create a directory: %s\n", error.message().c_str());
  return "";
}

std::string DefaultBinary() { return fs::absolute(ProgramBeside("paxosstored")).string(); }

std::string RepeatCommand(const std::string& program, const std::string& path,
                          const RealFlags& flags) {
  std::string command =
      ShellQuoted(program) + " real " + ShellQuoted(path) + " --seed " + std::to_string(flags.seed);
  if (flags.options.binary != DefaultBinary()) {
    command += " --binary " + ShellQuoted(flags.options.binary);
  }
  if (!flags.options.other_binary.empty()) {
    command += " --other-binary " + ShellQuoted(flags.options.other_binary);
  }
  if (flags.options.one_machine) command += " --one-machine";
  if (!flags.options.system.empty()) command += " --system " + ShellQuoted(flags.options.system);
  return command;
}

int ExitCode(const real::RealReport& report) {
  if (report.run.failure.has_value()) return kFailureFound;
  return report.undecided.empty() ? kPassed : kNoVerdict;
}

int GiveUp(const absl::Status& why) {
  const int code = Refuse(why);
  return absl::IsCancelled(why) ? 128 + SIGINT : code;
}

// Saves the history, so that `paxsim check` can check it again, perhaps with a larger budget.
void KeepHistory(const std::string& folder, const real::RealReport& report) {
  HistoryFlags history;
  history.path = folder + "/history";
  static_cast<void>(WriteHistoryTo(history, *report.run.history));
}

// Creates the folder for one seed, runs the seed, and prints its summary. `flags.folder` is where
// the user wants the files.
int RunSeed(RealFlags& flags, const NamedScenario& named, const std::string& repeat,
            RealCampaign* campaign) {
  flags.options.folder = MakeFolder(flags.folder);
  if (flags.options.folder.empty()) return kBadUsage;
  sim::Scenario drawn = sim::DrawSwarm(named.scenario, flags.seed);
  // Real nodes do not report their times, without which a long transaction has too many outcomes.
  drawn.workload.transaction_length = 0;
  const absl::StatusOr<real::RealReport> report =
      real::RunForReal(drawn, flags.seed, flags.options);
  const int code = report.ok() ? ExitCode(*report) : GiveUp(report.status());
  if (report.ok()) {
    campaign->Add(*report, repeat);
    std::printf("%s", real::Summary(*report, repeat).c_str());
  }
  const bool keep = !flags.folder.empty() || (report.ok() && code != kPassed);
  real::ReleaseSmallDisks(flags.options.folder, keep);
  if (keep) {
    std::printf("files of the nodes: %s\n", flags.options.folder.c_str());
    if (report.ok()) KeepHistory(flags.options.folder, *report);
  } else {
    std::error_code ignored;
    fs::remove_all(flags.options.folder, ignored);
  }
  return code;
}

int WriteReport(const RealFlags& flags, const RealCampaign& campaign) {
  const absl::Status written = campaign.Write(flags.out, ProgramCommit());
  if (!written.ok()) return GiveUp(written);
  std::printf("report: %s\n", FilesIn(flags.out).page.c_str());
  return kPassed;
}

int Execute(RealFlags& flags, const std::string& program) {
  const absl::StatusOr<NamedScenario> named = ReadScenario(flags.scenario);
  if (!named.ok()) return GiveUp(named.status());
  if (flags.options.binary.empty()) flags.options.binary = DefaultBinary();
  flags.options.binary = fs::absolute(flags.options.binary).string();
  if (!flags.options.other_binary.empty()) {
    flags.options.other_binary = fs::absolute(flags.options.other_binary).string();
  }
  flags.options.preloaded = ProgramBeside("paxsim-machine.so");
  const std::string folder = flags.folder;
  const uint64_t first = flags.seed;
  std::string all = RepeatCommand(program, named->path, flags);
  if (flags.seeds > 1) all += " --seeds " + std::to_string(flags.seeds);
  RealCampaign campaign(*named, first, flags.seeds, all);
  int worst = kPassed;
  for (; flags.seed < first + flags.seeds; ++flags.seed) {
    if (!folder.empty() && flags.seeds > 1) {
      flags.folder = folder + "/seed-" + std::to_string(flags.seed);
    }
    const std::string repeat = RepeatCommand(program, named->path, flags);
    const int code = RunSeed(flags, *named, repeat, &campaign);
    if (worst != kFailureFound && code != kPassed) worst = code;
    if (code == kBadUsage || code > kNoVerdict) break;
  }
  const int written = flags.out.empty() ? kPassed : WriteReport(flags, campaign);
  return worst == kPassed ? written : worst;
}

}  // namespace

void AddReal(const CliCommand& app, const std::string& program) {
  const auto flags = std::make_shared<RealFlags>();
  const CliCommand real = app.Add(
      "real",
      "Run the workload and the faults of a scenario with real nodes: processes, files and\n"
      "sockets. The same checker judges what the clients saw.");
  real.Text("SCENARIO", &flags->scenario, "A scenario file, or the name of a built-in scenario")
      .Required();
  real.Number("--seed", &flags->seed,
              "The seed decides the requests of the clients, and the faults");
  real.Number("--seeds", &flags->seeds, "Run this many seeds, one after another", 1);
  real.Text("--binary", &flags->options.binary,
            "The binary of the nodes; default: paxosstored beside paxsim")
      .ExistingFile();
  real.Text("--other-binary", &flags->options.other_binary,
            "Every second start of a node uses this binary, which tests upgrades and downgrades")
      .ExistingFile();
  real.Text(
      "--dir", &flags->folder,
      "Keep the nodes' files in this new directory; by default they are kept only after a failure");
  real.Flag("--one-machine", &flags->options.one_machine,
            "Let the nodes share the network of this machine; link faults are then not injected");
  real.Text(
      "--system", &flags->options.system,
      "Another system in place of the nodes: etcd, or a server that speaks RESP, as a command "
      "with {host}, {port}, {folder} and {node}");
  real.Number("--budget", &flags->options.budget,
              "Give up on the history of a key after this many steps");
  real.Text("--out", &flags->out,
            "Write report.html, junit.xml and summary.json to this directory, as a campaign does");
  real.Footer(kAboutReal);
  real.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxosstore::sim
