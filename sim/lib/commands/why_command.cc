// paxsim why: finds out what a stored failure depends on.
#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>
#include <paxsim/trace.h>

#include <cstdio>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/trace_output.h"
#include "sim/lib/shrink/why.h"

namespace paxsim {
namespace {

// The output of `paxsim why`.

std::string StepLine(const WhyResult::Step& step) {
  return absl::StrFormat("%s e%d n%d %s%s\n", ToString(step.at.time), step.at.event,
                         step.node.value(), step.text,
                         step.source.empty() ? "" : "  (" + step.source + ")");
}

std::string InevitableText(const WhyResult& why) {
  if (why.points.empty()) return "";
  std::string text = "\nNo moment was found after which the failure is inevitable.";
  if (why.inevitable.has_value()) {
    text = why.inevitable->event == 0
               ? "\nThe failure is inevitable from the start: it needs no particular timing."
               : absl::StrFormat("\nThe failure is inevitable after %s, event %d.",
                                 ToString(why.inevitable->time), why.inevitable->event);
  }
  text += "\nRuns that fail if all later choices and faults are drawn again:\n";
  for (const auto& [after, failed, runs] : why.points) {
    text += absl::StrFormat("  after %s  |%-12s| %d of %d\n", ToString(after.time),
                            std::string(12 * failed / runs, '#'), failed, runs);
  }
  return text;
}

std::string NeedsText(const WhyResult& why) {
  if (why.needs.empty())
    return why.finished ? "\nIt needs no single fault or random choice.\n" : "";
  std::string text = "\nIt needs:\n";
  for (const auto& [at, what, failed, runs] : why.needs) {
    text += "  " + ToString(at) + " " + what;
    text += runs > 1 ? absl::StrFormat(" (%d of %d other draws fail)\n", failed, runs) : "\n";
  }
  return text;
}

std::string NearestText(const WhyResult& why) {
  if (why.change.empty()) return "\nNo variation passes, so look for the cause in the story.\n";
  std::string text = "\nThe nearest passing run is the one " + why.change + ".\n";
  if (why.rows.empty()) return text + "The nodes decide the same in both runs.\n";
  text += "The first decision that differs is marked with >.\n";
  for (size_t i = 0; i < why.first_difference; ++i)
    text += "  both     " + StepLine(*why.rows[i].failing);
  for (const bool failing : {true, false}) {
    for (size_t i = why.first_difference; i < why.rows.size(); ++i) {
      const auto& step = failing ? why.rows[i].failing : why.rows[i].passing;
      const bool first = i == why.first_difference;
      if (!step.has_value() && !first) break;
      text += absl::StrFormat("%s %s  %s", first ? ">" : " ", failing ? "failing" : "passing",
                              step.has_value() ? StepLine(*step) : "(no further decision)\n");
    }
  }
  return text;
}

std::string SuspectsText(const WhyResult& why) {
  if (why.suspects.empty()) return "";
  std::string text =
      "\nDecisions typical of the failure, with their share of the failing and of the passing "
      "runs:\n";
  for (const auto& [step, failing, passing] : why.suspects) {
    text += absl::StrFormat("  %3d %% %3d %%  %s", 100 * failing / why.failing_runs,
                            100 * passing / why.passing_runs, StepLine(step));
  }
  return text;
}

// Returns paragraphs of text, each of which begins with an empty line.
std::string WhyText(const WhyResult& why) {
  return absl::StrFormat("\nOf %d variations, %d fail in the same oracle and %d pass.\n", why.runs,
                         why.failing_runs, why.passing_runs) +
         (why.finished
              ? ""
              : "The search was stopped early. Shrink the failure first, or raise --time.\n") +
         InevitableText(why) + NeedsText(why) + NearestText(why) + SuspectsText(why);
}

struct WhyFlags {
  explicit WhyFlags(const CommandHooks* hooks) : trace(hooks) {}

  std::string file;
  std::string time = "5m";
  uint32_t redraws = WhyOptions().redraws;
  TraceOutput trace;
};

int ExecuteWhy(WhyFlags& flags, const CommandContext& program) {
  FailureCase failing;
  if (const auto code = OpenFailure(flags.file, program, &failing)) return *code;
  TimeLimit limit;
  if (const absl::Status started = limit.Start(flags.time); !started.ok()) return Refuse(started);
  RunSettings settings;
  if (!flags.trace.Prepare(&settings.recording)) return kBadUsage;
  if (const absl::Status fails = RefreshFailure(flags.file, &failing, settings); !fails.ok())
    return Refuse(fails);
  const Failure& failure = failing.failure;
  absl::PrintF("At %s, event %d: %s: %s\n", ToString(failure.moment.time), failure.moment.event,
               failure.oracle, failure.what);
  std::fflush(stdout);

  ProgressLine progress(HostConsole(), HostClock());
  const auto show = [&](uint32_t runs) {
    if (progress.IsDue()) progress.Show(absl::StrFormat("%d variations", runs));
    return !limit.Reached();
  };
  const WhyResult why = Why(failing, {flags.redraws, show});
  progress.Clear();
  absl::PrintF("%s\n", WhyText(why));
  if (settings.recording != nullptr) settings.recording->why = why;
  const std::string name = ShellQuoted(program.name), file = ShellQuoted(flags.file);
  if (!flags.trace.Write(name + " replay " + file)) return kBadUsage;
  const auto step = why.rows.empty() ? std::nullopt : why.rows[why.first_difference].failing;
  absl::PrintF("debug: %s debug %s%s\n", name, file,
               step && step->at.event > 0 ? " --event " + std::to_string(step->at.event) : "");
  return limit.ExitCode();
}

}  // namespace

void AddWhy(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<WhyFlags>(program.hooks);
  const CliCommand why =
      app.Add("why",
              "Vary a stored failure: when it became inevitable, which choices it needs, and what "
              "the nodes decide differently in the nearest passing run.");
  why.Text("FILE", &flags->file, "A stored failure, preferably a shrunk one").Required();
  why.Number("--redraws", &flags->redraws,
             "Draw the choices after each moment again this many times", 2, 10'000);
  why.Text("--time", &flags->time,
           "Stop after this time, and print what is known, as after Ctrl-C");
  flags->trace.AddTo(why);
  why.Runs([flags, program] { return ExecuteWhy(*flags, program); });
}

}  // namespace paxsim
