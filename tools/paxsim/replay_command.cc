// paxsim replay: repeats a stored failure bit for bit.
#include <cstdio>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "reports/text_summary.h"
#include "scenarios/failure_file.h"
#include "scenarios/schedule_file.h"
#include "sim/shrink/story.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/dump_output.h"
#include "tools/paxsim/failure_files.h"
#include "tools/paxsim/trace_output.h"

namespace paxosstore::paxsim {
namespace {

struct ReplayFlags {
  std::string file;
  bool verbose = false;
  bool story = false;
  TraceOutput trace;
  DumpOutput dump;
};

int Judge(const sim::FailureCase& stored, const sim::RunReport& report) {
  if (!report.failure.has_value()) {
    std::printf("It does not fail any more; the stored failure was: %s: %s\n",
                stored.failure.oracle.c_str(), stored.failure.what.c_str());
    return kPassed;
  }
  if (report.trace_hash == stored.trace_hash && report.failure->what == stored.failure.what) {
    absl::PrintF("As stored, bit for bit: trace hash %016x\n", report.trace_hash);
  } else if (report.failure->oracle == stored.failure.oracle) {
    absl::PrintF("The same oracle fails, on another trace: %016x, the stored hash is %016x\n",
                 report.trace_hash, stored.trace_hash);
  } else {
    std::printf("Another oracle fails; the stored one was: %s\n", stored.failure.oracle.c_str());
  }
  return kFailureFound;
}

int Execute(ReplayFlags& flags, const Invocation& invocation) {
  if (flags.file.ends_with(scenarios::kScheduleEnding)) {
    if (flags.story || flags.verbose || flags.dump.wanted()) {
      return Refuse(flags.file +
                    ": a schedule already lists what happens, move by move: read the file");
    }
    return ReplaySchedule(flags.file, flags.trace, invocation);
  }
  const absl::StatusOr<sim::FailureCase> stored = scenarios::LoadFailure(flags.file);
  if (!stored.ok()) return Refuse(stored.status());
  if (const auto code = Prepare(*stored, flags.file, invocation)) return *code;
  sim::RunOptions options;
  if (flags.verbose) {
    options.trace = [](const std::string& line) { std::printf("%s\n", line.c_str()); };
  }
  if (!flags.trace.Prepare(&options)) return kBadUsage;
  if (!flags.dump.Prepare(stored->scenario.world.nodes, &options)) return kBadUsage;
  const sim::RunReport report = sim::Rerun(*stored, options);
  if (flags.story && report.failure.has_value()) {
    for (const std::string& line : sim::TellStory(*stored)) std::printf("%s\n", line.c_str());
  }
  const std::string again = ShellQuoted(invocation.program) + " replay " + ShellQuoted(flags.file);
  std::printf("%s", reports::RunSummary(report, again).c_str());
  flags.dump.Print();
  if (!flags.trace.Write(again)) return kBadUsage;
  return Judge(*stored, report);
}

}  // namespace

void AddReplay(const CliCommand& app, const Invocation& invocation) {
  const auto flags = std::make_shared<ReplayFlags>();
  const CliCommand replay =
      app.Add("replay", "Run a stored failure again. Exit code 1: it still fails, 0: it does not.");
  replay
      .Text("FILE", &flags->file,
            "A *.failure.textproto from `campaign --out` or `shrink`, or a *.schedule.textproto "
            "from `explore`")
      .Required();
  replay.Flag("--story", &flags->story,
              "Print the story of the failure: who promised what, and when");
  replay.Flag("--verbose", &flags->verbose, "Print every message, fault and answer");
  flags->trace.AddTo(replay);
  flags->dump.AddTo(replay);
  replay.Runs([flags, invocation] { return Execute(*flags, invocation); });
}

}  // namespace paxosstore::paxsim
