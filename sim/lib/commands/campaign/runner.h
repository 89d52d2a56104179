// Runs this process's part of a campaign from start to end: loads earlier results if it resumes,
// runs the seeds, stores their results, and writes the report.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_RUNNER_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_RUNNER_H_

#include <paxsim/campaign.h>
#include <paxsim/runtime/progress_line.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "absl/status/status.h"
#include "sim/lib/campaign/results_file.h"
#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/reports/campaign/campaign_report.h"
#include "sim/lib/reports/campaign/known_failures.h"
#include "sim/lib/reports/campaign/report_builder.h"

namespace paxsim {

class CampaignRunner {
 public:
  CampaignRunner(const CampaignFlags& flags, const CommandContext& program, CampaignPlan plan,
                 CampaignHeader header)
      : flags_(flags),
        program_(program),
        plan_(std::move(plan)),
        header_(std::move(header)),
        builder_(header_),
        folder_(Folder()) {}

  // Runs the campaign and returns the exit code. Spends at most `shrink_time` on minimizing the
  // failures that it stores.
  int Execute(std::chrono::seconds shrink_time);

 private:
  std::string Folder() const;
  absl::Status OpenResults();
  // Does everything that precedes the seeds, including the replay of stored failures.
  absl::Status Begin();
  bool RunAll();
  void OnEnded(const RunRecord& run, const ProgressLine& progress);
  // Updates the progress line. `runs` is the number of runs that this process has to do, or nullopt
  // if only time limits the campaign.
  void ShowProgress(std::optional<uint64_t> runs, ProgressLine* progress) const;
  reports::CampaignReport MakeReport() const;
  absl::Status WriteFiles(std::chrono::seconds shrink_time, reports::CampaignReport* report) const;
  void Print(const reports::CampaignReport& report) const;
  int ExitCode(const reports::CampaignReport& report) const;

  const CampaignFlags& flags_;
  const CommandContext program_;
  CampaignPlan plan_;
  const CampaignHeader header_;
  ReportBuilder builder_;
  const std::string folder_;  // The output directory. If empty, no files are written.
  std::unique_ptr<ResultsFile> results_;
  std::optional<KnownFailures> known_;
  std::vector<reports::StoredRun> stored_runs_;
  bool failed_fast_ = false;  // Whether --fail-fast has stopped the campaign.
  uint64_t elapsed_ms_ = 0;
  // The counts of the runs that this process did itself, without those loaded by --resume.
  struct {
    uint64_t runs = 0, failures = 0, events = 0;
  } totals_;
  bool ended_ = false;  // Whether the campaign finished without being interrupted.
  absl::Status trouble_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_RUNNER_H_
