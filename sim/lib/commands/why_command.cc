// paxsim why: finds out what a stored failure depends on.
#include "sim/lib/shrink/why.h"

#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>

#include <cstdio>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/trace_output.h"
#include "sim/lib/commands/why_text.h"

namespace paxsim {
namespace {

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
