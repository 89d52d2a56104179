#include "sim/lib/commands/campaign/stored_runs.h"

#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/os/replace_file.h"
#include "sim/lib/shrink/failure_case.h"
#include "sim/lib/shrink/neighbours.h"

namespace paxsim::reports {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StoredRun, path, replay, signature, what, ended, known)
}  // namespace paxsim::reports

namespace paxsim {
namespace {

namespace fs = std::filesystem;

constexpr char kStoredRunsName[] = "stored_runs.json";

struct StoredFile {
  std::string path;
  bool from_known = false;
  FailureCase failing;
};

// Returns the files with this `ending` in the directory `path`, or else `path` itself.
std::vector<fs::path> StoredFilesAt(const std::string& path, const std::string& ending) {
  std::error_code error;
  std::vector<fs::path> files;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, error)) {
    if (entry.path().string().ends_with(ending)) files.push_back(entry.path());
  }
  if (error) files.push_back(path);
  return files;
}

absl::StatusOr<std::vector<StoredFile>> ReadStoredFiles(const CampaignFlags& flags,
                                                        const Subject& subject,
                                                        const CampaignPlan& plan) {
  std::map<fs::path, bool> from_known;
  for (const std::string& path : flags.stored) {
    const std::vector<fs::path> files = StoredFilesAt(path, kFailureEnding);
    if (files.empty())
      return absl::NotFoundError("--stored: " + path + " has no *" + kFailureEnding);
    for (const fs::path& file : files) from_known[file] = false;
  }
  if (!flags.known.folder.empty()) {
    for (const fs::path& file : StoredFilesAt(flags.known.folder, kFailureEnding)) {
      const auto is_origin = [&](const NamedCase& one) {
        return file.filename().string().starts_with(one.scenario->name() + "-");  // See KeptName.
      };
      if (std::ranges::any_of(plan.scenarios, is_origin)) from_known[file] = true;
    }
  }
  std::vector<StoredFile> files;
  uint64_t task = 0;
  for (const auto& [path, known] : from_known) {
    if (!plan.shard.Holds(task++)) continue;
    ASSIGN_OR_RETURN(FailureCase failing, ReadFailureFile(path.string(), subject));
    files.push_back({path.string(), known, std::move(failing)});
  }
  return files;
}

// Returns the failure of the stored run or, as `replay` does, that of one of its neighbours.
std::optional<Failure> FailureOfStored(FailureCase stored, const CampaignPlan& plan) {
  stored.continue_past.insert(stored.continue_past.end(), plan.continue_past.begin(),
                              plan.continue_past.end());
  std::optional<Failure> failure = Rerun(stored).failure;
  if (failure.has_value()) return failure;
  const auto keep = [&](uint32_t, const RunResult& result) { failure = result.failure; };
  return FindFailingNeighbour(stored, kNeighboursByDefault, keep) ? failure : std::nullopt;
}

// A worker's result is empty if the run passed, and otherwise the oracle, a zero byte and the
// message.
reports::StoredRun StoredRunOf(const StoredFile& file, const WorkerPool::Outcome& outcome,
                               const std::string& program) {
  reports::StoredRun run;
  run.path = file.path;
  run.replay = ShellQuoted(program) + " replay " + ShellQuoted(file.path);
  Failure failure{outcome.hung ? kRunHung : kProcessDied, "the run did not end", {}};
  if (outcome.result.has_value()) {
    if (outcome.result->empty()) return run;
    const size_t end = outcome.result->find('\0');
    failure = {outcome.result->substr(0, end), outcome.result->substr(end + 1), {}};
  }
  run.signature = SignatureOf(failure);
  run.what = failure.oracle + ": " + failure.what;
  run.ended = HasEnded(failure);
  // Shrinking may have changed the signature that the earlier campaign has reported.
  run.known = file.from_known && run.signature == SignatureOf(file.failing.failure);
  return run;
}

}  // namespace

absl::StatusOr<std::vector<reports::StoredRun>> ReplayStoredFailures(const CampaignFlags& flags,
                                                                     const CommandContext& program,
                                                                     const CampaignPlan& plan) {
  ASSIGN_OR_RETURN(const std::vector<StoredFile> files,
                   ReadStoredFiles(flags, *program.subject, plan));
  std::vector<reports::StoredRun> runs(files.size());
  if (files.empty()) return runs;
  WorkerPool pool(plan.jobs, [&](uint64_t task) {
    const std::optional<Failure> failure = FailureOfStored(files[task].failing, plan);
    return failure.has_value() ? failure->oracle + '\0' + failure->what : "";
  });
  pool.LimitTasksTo(plan.run_limit * (1 + kNeighboursByDefault));
  ProgressLine progress(HostConsole(), HostClock());
  uint64_t next = 0, done = 0;
  pool.Run([&] { return next < files.size() ? std::optional(next++) : std::nullopt; },
           [&](uint64_t task, const WorkerPool::Outcome& outcome) {
             runs[task] = StoredRunOf(files[task], outcome, plan.program);
             ++done;
           },
           [&] {
             if (progress.IsDue())
               progress.Show(absl::StrFormat("%d/%d stored failures", done, files.size()));
           });
  if (done < files.size()) return absl::UnavailableError("processes could not be started");
  return runs;
}

absl::Status WriteStoredRuns(const std::vector<reports::StoredRun>& runs,
                             const std::string& folder) {
  const fs::path path = fs::path(folder) / kStoredRunsName;
  if (runs.empty() && !fs::exists(path)) return absl::OkStatus();
  for (const reports::StoredRun& run : runs) {
    const fs::path copy = fs::path(folder) / fs::path(run.path).filename();
    std::error_code error;
    if (run.failed() && !fs::exists(copy)) fs::copy_file(run.path, copy, error);
    if (error) return absl::UnavailableError(copy.string() + ": " + error.message());
  }
  return ReplaceFile(path.string(), nlohmann::json(runs).dump(
                                        1, ' ', false, nlohmann::json::error_handler_t::replace));
}

absl::StatusOr<std::vector<reports::StoredRun>> ReadStoredRuns(const std::string& folder) {
  const fs::path path = fs::path(folder) / kStoredRunsName;
  if (!fs::exists(path)) return std::vector<reports::StoredRun>();
  try {
    return nlohmann::json::parse(std::ifstream(path)).get<std::vector<reports::StoredRun>>();
  } catch (const nlohmann::json::exception& error) {
    return absl::DataLossError(path.string() + ": " + error.what());
  }
}

}  // namespace paxsim
