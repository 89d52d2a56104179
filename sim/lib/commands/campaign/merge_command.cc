// paxsim merge: combines the results of several shards into one report.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/status_macros.h"
#include "sim/lib/campaign/results_file.h"
#include "sim/lib/commands/campaign/kept_failures.h"
#include "sim/lib/commands/campaign/stored_runs.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/reports/campaign/json.h"
#include "sim/lib/reports/campaign/outputs.h"
#include "sim/lib/reports/campaign/report_builder.h"
#include "sim/lib/reports/campaign/text.h"
#include "sim/lib/reports/campaign/verdict.h"

namespace paxsim {
namespace {

namespace fs = std::filesystem;

struct MergeFlags {
  std::vector<std::string> folders;
  std::string out;
  bool json = false;
  KnownFlags known;
};

// Returns all results files in `folders` and their subfolders, in ascending order.
absl::StatusOr<std::vector<fs::path>> FindResults(const std::vector<std::string>& folders) {
  std::vector<fs::path> files;
  for (const std::string& folder : folders) {
    const size_t before = files.size();
    if (fs::is_regular_file(folder)) files.push_back(folder);
    std::error_code error;
    for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
      if (at->path().filename() == kResultsName) files.push_back(at->path());
    }
    if (files.size() == before) {
      return absl::NotFoundError(folder + ": holds no " + kResultsName);
    }
  }
  std::sort(files.begin(), files.end());
  files.erase(std::unique(files.begin(), files.end()), files.end());
  return files;
}

class ResultMerger {
 public:
  ResultMerger(const MergeFlags& flags, const Subject& subject)
      : flags_(flags),
        subject_(subject),
        folder_(flags.out.empty() ? flags.folders.front() : flags.out) {}

  absl::StatusOr<reports::CampaignReport> Merge();
  const std::string& folder() const { return folder_; }
  const std::optional<KnownFailures>& known() const { return known_; }

 private:
  absl::Status Add(const fs::path& file, const CampaignHeader& header);
  absl::Status BringFailures(reports::CampaignReport* report) const;
  absl::Status BringStoredRuns(reports::CampaignReport* report) const;
  absl::StatusOr<std::string> Bring(const fs::path& name) const;

  const MergeFlags& flags_;
  const Subject& subject_;
  const std::string folder_;
  std::vector<fs::path> files_;
  std::optional<ReportBuilder> builder_;
  std::optional<KnownFailures> known_;
};

absl::Status ResultMerger::Add(const fs::path& file, const CampaignHeader& header) {
  uint64_t wall_ms = 0;
  absl::Status added;
  const auto add = [&](const RunRecord& run) {
    wall_ms = std::max(wall_ms, run.ended_ms);
    if (added.ok()) added = builder_->Add(run);
  };
  RETURN_IF_ERROR(ReadResults(file.string(), add).status());
  if (!added.ok()) return absl::DataLossError(file.string() + ": " + std::string(added.message()));
  builder_->AddShard(header.shard.index, wall_ms, header.ended);
  return absl::OkStatus();
}

// Copies the file `name` from the shard that has stored it to the folder of the report. Returns the
// name, or an empty string if no shard has the file.
absl::StatusOr<std::string> ResultMerger::Bring(const fs::path& name) const {
  for (const fs::path& results : files_) {
    const fs::path from = results.parent_path() / name;
    const fs::path to = fs::path(folder_) / name;
    if (!fs::exists(from)) continue;
    std::error_code error;
    if (!fs::equivalent(from, to, error)) {
      fs::copy_file(from, to, fs::copy_options::overwrite_existing, error);
      if (error) return absl::UnavailableError(to.string() + ": " + error.message());
    }
    return name.string();
  }
  return std::string();
}

// Copies the stored failures from the shards to the report's directory. The first failure of a kind
// is also the first of that kind in its shard, so that shard has stored it.
absl::Status ResultMerger::BringFailures(reports::CampaignReport* report) const {
  for (reports::FailureGroup& group : report->groups) {
    const std::string name = KeptName(*report, group.runs.front());
    ASSIGN_OR_RETURN(group.stored, Bring(name + kFailureEnding));
    ASSIGN_OR_RETURN(group.trace, Bring(name + ".html"));
    if (group.stored.empty()) continue;
    ASSIGN_OR_RETURN(const FailureCase failing,
                     ReadFailureFile((fs::path(folder_) / group.stored).string(), subject_));
    group.small_size = DescribeSize(*failing.scenario);
  }
  return absl::OkStatus();
}

absl::Status ResultMerger::BringStoredRuns(reports::CampaignReport* report) const {
  for (const fs::path& results : files_) {
    ASSIGN_OR_RETURN(const auto runs, ReadStoredRuns(results.parent_path().string()));
    for (const reports::StoredRun& run : runs) {
      report->stored_runs.push_back(run);
      RETURN_IF_ERROR(Bring(fs::path(run.path).filename()).status());
    }
  }
  std::ranges::sort(report->stored_runs, {}, &reports::StoredRun::path);
  return absl::OkStatus();
}

absl::StatusOr<reports::CampaignReport> ResultMerger::Merge() {
  ASSIGN_OR_RETURN(known_, flags_.known.Load(folder_));
  ASSIGN_OR_RETURN(files_, FindResults(flags_.folders));
  // The header of the lowest shard represents all shards, so the order of the files is irrelevant.
  std::vector<std::pair<CampaignHeader, fs::path>> shards;
  for (const fs::path& file : files_) {
    ASSIGN_OR_RETURN(CampaignHeader header, ReadResults(file.string(), [](const RunRecord&) {}));
    shards.emplace_back(std::move(header), file);
  }
  std::ranges::sort(shards, {}, [](const auto& shard) { return shard.first.shard.index; });
  const auto& [first, first_file] = shards.front();
  // A campaign may have been extended with more seeds in only some of its shards.
  CampaignHeader most = first;
  for (const auto& [header, file] : shards) {
    most.seeds = std::max(most.seeds, header.seeds);
    most.require_sometimes |= header.require_sometimes;
  }
  builder_.emplace(most);
  for (const auto& [header, file] : shards) {
    if (const auto why = WhyNotTogether(first, header)) {
      return absl::FailedPreconditionError(file.string() + " belongs to another campaign than " +
                                           first_file.string() + ": " + *why);
    }
    RETURN_IF_ERROR(Add(file, header));
  }
  reports::CampaignReport report = builder_->Finish();
  std::error_code ignored;
  fs::create_directories(folder_, ignored);
  RETURN_IF_ERROR(BringStoredRuns(&report));
  RETURN_IF_ERROR(BringFailures(&report));
  if (flags_.known.tolerates()) known_->Tolerate(&report);
  RETURN_IF_ERROR(WriteOutputs(report, folder_));
  return report;
}

// Missing shards or runs yield kBadUsage unless the available results already show a failure.
int ExitCode(const reports::CampaignReport& report) {
  for (const reports::Trouble trouble : reports::TroublesOf(report)) {
    switch (trouble) {
      case reports::Trouble::kFailures:
      case reports::Trouble::kStoredFailures:
      case reports::Trouble::kCanariesNotFound:
      case reports::Trouble::kNeverReached:
      case reports::Trouble::kNeverFired:
        return kFailureFound;
      case reports::Trouble::kShardsMissing:
      case reports::Trouble::kRunsMissing:
      case reports::Trouble::kNothingRan:
        break;
    }
  }
  return report.green() ? kPassed : kBadUsage;
}

int Execute(const MergeFlags& flags, const CommandContext& program) {
  ResultMerger merger(flags, *program.subject);
  const absl::StatusOr<reports::CampaignReport> report = merger.Merge();
  if (!report.ok()) return Refuse(report.status());
  if (flags.json) {
    std::printf("%s", reports::CampaignJson(*report).c_str());
  } else {
    std::printf("%s", reports::CampaignTable(*report).c_str());
    std::printf("%s", reports::CampaignText(*report, FilesIn(merger.folder())).c_str());
    if (merger.known().has_value()) std::printf("%s", merger.known()->Compare(*report).c_str());
  }
  return ExitCode(*report);
}

}  // namespace

void AddMerge(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<MergeFlags>();
  const CliCommand merge =
      app.Add("merge", "Make one report from the results of all shards of a campaign.");
  merge
      .Texts("DIR", &flags->folders,
             "Directories of shards, or directories that contain them; in any order")
      .Required();
  merge.Text("--out", &flags->out, "Directory for the report; default: the first DIR");
  flags->known.AddTo(merge);
  merge.Footer(
      "Exit codes: as for campaign; 2 also if a shard or a run is missing, or a shard was cut "
      "short.");
  merge.Flag("--json", &flags->json, "Print the summary as JSON");
  merge.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
