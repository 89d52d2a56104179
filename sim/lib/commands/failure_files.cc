#include "sim/lib/commands/failure_files.h"

#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/os/replace_file.h"

namespace paxsim {
namespace {

void AddLines(const std::string& text, std::vector<std::string>* lines) {
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines->push_back(line);
}

std::vector<std::string> Remarks(const FailureCase& failing, bool shrunk, const std::string& path,
                                 const std::string& program) {
  std::vector<std::string> remarks;
  AddLines(failing.failure.oracle + ": " + failing.failure.what, &remarks);
  remarks.push_back("");
  remarks.push_back("  " + ShellQuoted(program) + " replay " + ShellQuoted(path));
  remarks.push_back("");
  remarks.push_back("It takes " + DescribeSize(*failing.scenario) + ".");
  if (shrunk)
    remarks.push_back("Each event and operation is necessary: without it, the run does not fail.");
  remarks.push_back("");
  remarks.push_back("What happened:");
  for (const std::string& line : TellStory(failing)) remarks.push_back("  " + line);
  remarks.push_back("");
  return remarks;
}

}  // namespace

absl::StatusOr<FailureCase> ReadFailureFile(const std::string& path, const Subject& subject) {
  std::ifstream file(path, std::ios::binary);
  std::error_code ignored;
  if (!file.good() || std::filesystem::is_directory(path, ignored)) {
    return absl::NotFoundError(path + ": cannot be read");
  }
  std::ostringstream text;
  text << file.rdbuf();
  return subject.ParseFailure(text.str(), path);
}

bool WriteFailureFile(const FailureCase& failing, bool shrunk, const std::string& path,
                      const CommandContext& program) {
  FailureCase stored = failing;
  stored.commit = ProgramCommit();
  const std::string text =
      program.subject->WriteFailure(stored, Remarks(failing, shrunk, path, program.name));
  if (ReplaceFile(path, text).ok()) return true;
  std::fprintf(stderr, "%s: cannot be written\n", path.c_str());
  return false;
}

std::optional<int> OpenFailure(const std::string& path, const CommandContext& program,
                               FailureCase* failing) {
  absl::StatusOr<FailureCase> stored = ReadFailureFile(path, *program.subject);
  if (!stored.ok()) return Refuse(stored.status());
  *failing = *std::move(stored);
  return program.hooks->Prepare(*failing->scenario, failing->seed, path);
}

absl::Status RefreshFailure(const std::string& path, FailureCase* failing,
                            const RunSettings& settings) {
  const RunResult result = Rerun(*failing, settings);
  if (!result.failure.has_value()) {
    return absl::FailedPreconditionError(
        path + ": does not fail any more; `replay` also tries its neighbours");
  }
  failing->failure = *result.failure;
  failing->trace_hash = result.trace_hash;
  failing->robustness = {};
  return absl::OkStatus();
}

ShrinkResult ShrinkShowing(FailureCase failing, uint64_t runs_max, const TimeLimit& limit) {
  ProgressLine progress(HostConsole(), HostClock());
  ShrinkOptions options;
  options.runs_max = runs_max;
  options.progress = [&](const std::string& step, uint64_t runs, const FailureCase& best) {
    if (limit.Reached()) return false;
    if (!progress.IsDue()) return true;
    const CaseSize size = SizeOf(*best.scenario);
    progress.Show(absl::StrFormat("%d runs, %d faults, %d operations; now: %s", runs, size.faults,
                                  size.operations, step));
    return true;
  };
  return Shrink(std::move(failing), std::move(options));
}

}  // namespace paxsim
