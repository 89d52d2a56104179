// paxsim replay: repeats a stored failure bit for bit.
#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/run_flags.h"
#include "sim/lib/commands/trace_output.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/shrink/failure_case.h"
#include "sim/lib/shrink/neighbours.h"

namespace paxsim {
namespace {

struct ReplayFlags {
  explicit ReplayFlags(const CommandHooks* hooks) : trace(hooks) {}

  std::string file;
  bool verbose = false;
  bool story = false;
  SettingsFlags settings;
  std::optional<uint64_t> event;
  uint32_t neighbours = kNeighboursByDefault;
  std::optional<uint32_t> neighbour;
  TraceOutput trace;
};

// Decides whether a stored failure that passes is fixed. `again` is the command that replays it.
int JudgeNeighbours(const FailureCase& stored, uint32_t count, const std::string& again) {
  std::fflush(stdout);
  ProgressLine progress(HostConsole(), HostClock());
  std::string oracle;
  const std::optional<uint32_t> found =
      FindFailingNeighbour(stored, count, [&](uint32_t number, const RunResult& result) {
        if (progress.IsDue()) progress.Show(absl::StrFormat("neighbour %d of %d", number, count));
        if (result.failure.has_value()) oracle = result.failure->oracle;
      });
  progress.Clear();
  if (found.has_value()) {
    absl::PrintF(
        "NOT fixed: the stored run passes, but \"%s\" still fails %s (neighbour %d of %d).\n  %s "
        "--neighbour %d --story\n",
        oracle, NeighbourOf(stored, *found).difference, *found, count, again, *found);
    return kFailureFound;
  }
  absl::PrintF("The stored failure was: %s: %s\n", stored.failure.oracle, stored.failure.what);
  if (stored.robustness.failed == 0) {
    absl::PrintF("This case is not known to survive changes of timing, so also run a campaign.\n");
  }
  if (count == 0) {
    absl::PrintF("The stored run does not fail any more. No neighbours were tried.\n");
  } else {
    absl::PrintF("Fixed: it does not fail any more, nor with %d neighbouring timings and seeds.\n",
                 count);
  }
  return kPassed;
}

// REQUIRES: `report` has a failure.
int CompareWithStored(const FailureCase& stored, const RunResult& report) {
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

int Replay(ReplayFlags& flags, const FailureCase& stored, std::optional<Instant> until,
           const CommandContext& program) {
  std::string again = ShellQuoted(program.name) + " replay " + ShellQuoted(flags.file);
  Neighbour run{stored, SettingsOf(stored), ""};
  if (flags.neighbour.has_value()) {
    run = NeighbourOf(stored, *flags.neighbour);
    again += " --neighbour " + std::to_string(*flags.neighbour);
  }
  if (until.has_value()) run.settings.until = until;
  run.settings.last_event = flags.event;
  again += QuotedArguments(flags.settings.Arguments({}));
  if (flags.event.has_value()) again += " --event " + std::to_string(*flags.event);
  const bool stops = until.has_value() || flags.event.has_value();

  RunSettings settings = run.settings;
  if (flags.verbose) {
    settings.trace = [](const std::string& line) { std::printf("%s\n", line.c_str()); };
  }
  if (!flags.trace.Prepare(&settings.recording)) return kBadUsage;
  const auto shown = program.hooks->Show(*stored.scenario, run.failing.seed, settings, again);
  if (!shown.has_value()) return kBadUsage;
  const RunResult& result = shown->result;
  if (flags.story && (result.failure.has_value() || stops)) {
    for (const std::string& line :
         stored.scenario->TellStory(run.failing.seed, run.settings, kStoryLines))
      std::printf("%s\n", line.c_str());
  }
  std::printf("%s", shown->summary.c_str());
  if (!flags.trace.Write(again)) return kBadUsage;
  if (!stored.commit.empty() && stored.commit != ProgramCommit())
    absl::PrintF("Stored by commit %s; this is commit %s.\n", stored.commit, ProgramCommit());
  if (result.failure.has_value()) return CompareWithStored(stored, result);
  if (stops) {
    absl::PrintF("Stopped at %s, after event %d. The stored failure is at %s, event %d.\n",
                 ToString(result.ended_at), result.events, ToString(stored.failure.moment.time),
                 stored.failure.moment.event);
  }
  return stops || flags.neighbour ? kPassed : JudgeNeighbours(stored, flags.neighbours, again);
}

int Execute(ReplayFlags& flags, const CommandContext& program) {
  CommandHooks& hooks = *program.hooks;
  const absl::StatusOr<RunSettings> given = flags.settings.Parse();
  if (!given.ok()) return Refuse(given.status());
  const bool in_detail =
      flags.story || flags.verbose || given->until || flags.event || flags.neighbour;
  if (const auto code = hooks.ReplayOtherFile(flags.file, in_detail, flags.trace)) return *code;
  FailureCase stored;
  if (OpenFailure(flags.file, program, &stored).has_value()) {
    // Another commit may know the field, the test or the bug that the file names.
    std::error_code ignored;
    return std::filesystem::is_regular_file(flags.file, ignored) ? kCannotRun : kBadUsage;
  }
  return Replay(flags, stored, given->until, program);
}

}  // namespace

void AddReplay(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<ReplayFlags>(program.hooks);
  const CliCommand replay =
      app.Add("replay", "Run a stored failure again. Exit code 1: it still fails, 0: it does not.");
  replay
      .Text("FILE", &flags->file,
            "A *" + std::string(kFailureEnding) +
                " from `campaign --out` or `shrink`, or another file for which a command has "
                "printed `replay`")
      .Required();
  replay.Flag("--story", &flags->story, "Print the story of the failure: what happened, and when");
  replay.Flag("--verbose", &flags->verbose, "Print every message, fault and answer");
  replay.Text("--until", &flags->settings.until, "Stop at this virtual time, such as 2.5s");
  replay.Number("--event", &flags->event, "Stop after the event with this number", 1);
  replay.Number("--neighbours", &flags->neighbours,
                "If the stored run passes, try this many runs with other timings and seeds", 0,
                1'000'000);
  replay.Number("--neighbour", &flags->neighbour, "Run the neighbour with this number instead", 1);
  replay.Footer(
      "The exit codes suit `git bisect run`: 0 fixed, 1 the run or a neighbour fails,\n"
      "125 this build cannot run the file. 2 means a bad flag or a missing file.");
  flags->trace.AddTo(replay);
  program.hooks->AddReplayFlags(replay);
  replay.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
