// paxsim campaign: many seeds of many scenarios.
#include <paxsim/campaign.h>
#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "sim/lib/campaign/results_file.h"
#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/commands/campaign/kept_failures.h"
#include "sim/lib/commands/campaign/stored_runs.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/reports/campaign/campaign_report.h"
#include "sim/lib/reports/campaign/json.h"
#include "sim/lib/reports/campaign/known_failures.h"
#include "sim/lib/reports/campaign/outputs.h"
#include "sim/lib/reports/campaign/report_builder.h"
#include "sim/lib/reports/campaign/text.h"
#include "sim/lib/reports/text_summary.h"

namespace paxsim {
namespace {

// Runs this process's part of a campaign from start to end: loads earlier results if it resumes,
// runs the seeds, stores their results, and writes the report.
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

volatile std::sig_atomic_t signalled = 0;

// Ends the campaign with a report. A second Ctrl-C ends the process; SIGTERM often comes twice, to
// the process and to its group.
void EndCleanly(int signal) {
  signalled = signal;
  if (signal == SIGINT) std::signal(signal, SIG_DFL);
}

std::string CampaignRunner::Folder() const {
  namespace fs = std::filesystem;
  if (flags_.out.empty() || header_.shard.count == 1) return flags_.out;
  return (fs::path(flags_.out) / header_.shard.Folder()).string();
}

absl::Status CampaignRunner::OpenResults() {
  const std::string path = (std::filesystem::path(folder_) / kResultsName).string();
  if (!flags_.resume && std::filesystem::exists(path)) {
    return absl::FailedPreconditionError(
        path +
        " already exists: use --resume to continue that campaign, or name another directory");
  }
  ASSIGN_OR_RETURN(results_, ResultsFile::Open(path));
  absl::Status added;
  const auto add = [&](const RunRecord& run) {
    plan_.done.insert(run.seed);
    elapsed_ms_ = std::max(elapsed_ms_, run.ended_ms);
    if (added.ok()) added = builder_.Add(run);
  };
  ASSIGN_OR_RETURN(const std::optional<CampaignHeader> before, results_->Read(add));
  RETURN_IF_ERROR(added);
  if (before.has_value()) {
    std::optional<std::string> difference = WhyNotTogether(header_, *before);
    if (header_.shard.index != before->shard.index) difference = "--shard: the shard differs";
    if (difference.has_value()) {
      return absl::FailedPreconditionError("--resume: " + path +
                                           " belongs to another campaign: " + *difference);
    }
  }
  plan_.elapsed = std::chrono::milliseconds(elapsed_ms_);
  return results_->Begin(header_);
}

absl::Status CampaignRunner::Begin() {
  ASSIGN_OR_RETURN(known_, flags_.known.Load(folder_));
  reports::CampaignReport report;
  ASSIGN_OR_RETURN(report.stored_runs, ReplayStoredFailures(flags_, program_, plan_));
  if (flags_.known.tolerates()) known_->Tolerate(&report);
  stored_runs_ = std::move(report.stored_runs);
  for (const reports::StoredRun& run : stored_runs_) {
    if (!run.red()) continue;
    failed_fast_ = flags_.fail_fast;
    if (!flags_.json) absl::PrintF("FAILED: %s\n  replay: %s\n", run.what, run.replay);
  }
  std::fflush(stdout);
  if (folder_.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(OpenResults());
  return WriteStoredRuns(stored_runs_, folder_);
}

void CampaignRunner::OnEnded(const RunRecord& run, const ProgressLine& progress) {
  elapsed_ms_ = std::max(elapsed_ms_, run.ended_ms);
  if (results_ != nullptr) trouble_.Update(results_->Append(run));
  trouble_.Update(builder_.Add(run));
  const bool failed = run.failure.has_value() && run.canary.empty();
  ++totals_.runs;
  totals_.failures += failed ? 1 : 0;
  totals_.events += run.events;
  if (!failed || (flags_.known.tolerates() && known_->Has(*run.failure))) return;
  failed_fast_ = flags_.fail_fast;
  if (flags_.json) return;
  progress.Clear();
  std::printf("%s", reports::FailureText(*run.failure, run.seed, run.replay).c_str());
  std::fflush(stdout);
}

void CampaignRunner::ShowProgress(std::optional<uint64_t> runs, ProgressLine* progress) const {
  const double seconds = progress->elapsed();
  std::string count = std::to_string(totals_.runs);
  double done = 0;
  if (plan_.budget.has_value()) {
    const std::chrono::duration<double> budget = *plan_.budget - plan_.elapsed;
    done = seconds / std::max(budget.count(), seconds);
  } else if (runs.has_value()) {
    count += "/" + std::to_string(*runs);
    done = static_cast<double>(totals_.runs) / static_cast<double>(std::max<uint64_t>(*runs, 1));
  }
  const auto rate = static_cast<uint64_t>(static_cast<double>(totals_.events) / seconds);
  progress->Show(absl::StrFormat("%s runs, %d failed, %s events/s", count, totals_.failures,
                                 reports::Thousands(rate)),
                 done);
}

bool CampaignRunner::RunAll() {
  std::optional<uint64_t> runs;
  if (plan_.seeds.has_value()) {
    runs = RunsOfShard(plan_);
    runs = *runs - std::min<uint64_t>(*runs, plan_.done.size());
  }
  ProgressLine progress(HostConsole(), HostClock());
  CampaignEvents events;
  events.ended = [&](const RunRecord& run) { OnEnded(run, progress); };
  events.tick = [&] {
    if (results_ != nullptr) trouble_.Update(results_->SyncIfDue());
    if (progress.IsDue()) ShowProgress(runs, &progress);
  };
  events.stop = [this] { return signalled != 0 || failed_fast_ || !trouble_.ok(); };
  std::signal(SIGINT, EndCleanly);
  std::signal(SIGTERM, EndCleanly);
  const bool whole = RunCampaign(plan_, events);
  // The remaining work can be repeated later, so a signal may now terminate the process.
  std::signal(SIGINT, SIG_DFL);
  if (signalled == 0) std::signal(SIGTERM, SIG_DFL);
  progress.Clear();
  ended_ = whole && !failed_fast_ && signalled == 0 && trouble_.ok();
  if (results_ == nullptr) return whole;
  if (ended_ && !plan_.seeds.has_value()) trouble_.Update(results_->End(header_));
  trouble_.Update(results_->Sync());
  return whole;
}

reports::CampaignReport CampaignRunner::MakeReport() const {
  ReportBuilder builder = builder_;
  builder.AddShard(header_.shard.index, elapsed_ms_, ended_);
  reports::CampaignReport report = builder.Finish();
  report.missing_shards.clear();  // Other processes run the other shards.
  report.stored_runs = stored_runs_;
  if (flags_.known.tolerates()) known_->Tolerate(&report);
  return report;
}

absl::Status CampaignRunner::WriteFiles(std::chrono::seconds shrink_time,
                                        reports::CampaignReport* report) const {
  // Write the report first, in case the process is killed while it shrinks the failures.
  RETURN_IF_ERROR(WriteOutputs(*report, folder_));
  if (report->groups.empty()) return absl::OkStatus();
  KeepOptions keep;
  keep.folder = folder_;
  keep.jobs = flags_.jobs;
  keep.shrink_time = signalled != 0 ? std::chrono::seconds(0) : shrink_time;
  const bool kept = KeepFailures(program_, plan_, keep, report);
  RETURN_IF_ERROR(WriteOutputs(*report, folder_));
  return kept ? absl::OkStatus() : absl::UnavailableError("not all failures could be stored");
}

void CampaignRunner::Print(const reports::CampaignReport& report) const {
  if (flags_.json) {
    std::printf("%s", reports::CampaignJson(report).c_str());
    return;
  }
  std::printf("%s", reports::CampaignTable(report).c_str());
  std::printf("%s", reports::CampaignText(report, FilesIn(folder_)).c_str());
  if (known_.has_value()) std::printf("%s", known_->Compare(report).c_str());
}

int CampaignRunner::ExitCode(const reports::CampaignReport& report) const {
  std::fflush(stdout);  // Otherwise a message could split a line of the report in a shared file.
  if (failed_fast_) std::fprintf(stderr, "--fail-fast: stopped after the first failure\n");
  if (signalled == 0) return report.green() ? kPassed : kFailureFound;
  std::fprintf(stderr, "interrupted by %s; %s\n", signalled == SIGINT ? "Ctrl-C" : "a signal",
               folder_.empty() ? "the same command starts from the beginning"
                               : "the same command with --resume continues");
  return 128 + signalled;
}

int CampaignRunner::Execute(std::chrono::seconds shrink_time) {
  if (const absl::Status begun = Begin(); !begun.ok()) return Refuse(begun);
  if (!header_.shard.source.empty()) {
    std::fprintf(stderr, "shard %u of %u, as %s says\n", header_.shard.index, header_.shard.count,
                 header_.shard.source.c_str());
  }
  const bool whole = RunAll();
  if (!trouble_.ok()) return Refuse(trouble_);
  reports::CampaignReport report = MakeReport();
  if (!folder_.empty()) {
    if (const absl::Status written = WriteFiles(shrink_time, &report); !written.ok()) {
      return Refuse(written);
    }
  }
  Print(report);
  if (!whole) return Refuse("cut short: processes could not be started");
  return ExitCode(report);
}

int ListRuns(const CampaignPlan& plan) {
  if (!plan.seeds.has_value()) return Refuse("--list needs --seeds instead of --time");
  for (uint64_t task = 0; task < *plan.seeds; ++task) {
    const uint64_t seed = plan.first_seed + task;
    absl::PrintF("%s run %s --seed %d%s\n", ShellQuoted(plan.program),
                 ShellQuoted(ScenarioOfSeed(plan, seed).path), seed,
                 QuotedArguments(plan.run_flags));
  }
  return kPassed;
}

int Execute(const CampaignFlags& flags, const CommandContext& program) {
  if (const auto code = program.hooks->Begin(CommandHooks::Command::kCampaign)) return *code;
  CampaignPlan plan;
  CampaignHeader header;
  const absl::Status filled = MakePlan(flags, program, &plan, &header);
  if (!filled.ok()) return Refuse(filled);
  if (flags.list) return ListRuns(plan);
  const auto shrink_time = ParseTimeFlag("--shrink", flags.shrink_time);
  if (!shrink_time.ok()) return Refuse(shrink_time.status());
  return CampaignRunner(flags, program, std::move(plan), std::move(header))
      .Execute(std::chrono::duration_cast<std::chrono::seconds>(*shrink_time));
}

}  // namespace

void AddCampaign(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<CampaignFlags>();
  const CliCommand campaign = app.Add("campaign", "Run many seeds, spread over the scenarios.");
  campaign.Footer(
      "Ctrl-C stops the campaign and prints the report so far. --resume continues a campaign\n"
      "that has an --out directory. Shards can run on any machine. `merge` makes one "
      "report\n"
      "from their directories.");
  AddFlags(campaign, flags.get());
  program.hooks->AddCampaignFlags(campaign);
  campaign.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
