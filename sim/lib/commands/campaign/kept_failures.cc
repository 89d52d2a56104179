#include "sim/lib/commands/campaign/kept_failures.h"

#include <paxsim/os.h>
#include <paxsim/runtime/progress_line.h>
#include <paxsim/trace.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "absl/strings/str_format.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/trace/page.h"
#include "sim/lib/shrink/shrink.h"

namespace paxsim {
namespace {

using Time = std::chrono::steady_clock;
namespace fs = std::filesystem;

constexpr uint64_t kShrinkRunsMax = 3000;
// At most this many kinds of failure are stored, because more would add little information.
constexpr size_t kKindsMax = 20;

// The result of a worker that has stored one kind of failure.
struct Kept {
  std::string stored, trace, size, trouble;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Kept, stored, trace, size, trouble)

class Keeper {
 public:
  Keeper(const CommandContext& program, const CampaignPlan& plan, const KeepOptions& options,
         reports::CampaignReport* report)
      : program_(program), plan_(plan), options_(options), report_(report) {}

  bool KeepAll();

 private:
  Kept Keep(const RunRecord& run) const;
  bool Shrink(FailureCase* failing) const;
  bool Collect(size_t kind, const WorkerPool::Outcome& outcome);

  const CommandContext& program_;
  const CampaignPlan& plan_;
  const KeepOptions& options_;
  reports::CampaignReport* const report_;
  const Time::time_point shrink_until_ = Time::now() + options_.shrink_time;
};

// Returns true if shrinking has finished, so that nothing more can be removed.
bool Keeper::Shrink(FailureCase* failing) const {
  if (options_.shrink_time.count() == 0) return false;
  ShrinkOptions shrink;
  shrink.runs_max = kShrinkRunsMax;
  shrink.progress = [this](const std::string&, uint64_t, const FailureCase&) {
    return Time::now() < shrink_until_;
  };
  ShrinkResult result = paxsim::Shrink(*std::move(failing), std::move(shrink));
  *failing = std::move(result.smallest);
  return result.finished;
}

Kept Keeper::Keep(const RunRecord& run) const {
  Kept kept;
  if (run.failure->oracle == kRunHung) return kept;
  RunSettings settings;
  settings.continue_past = plan_.continue_past;
  std::optional<FailureCase> failing =
      Capture(*ScenarioOfSeed(plan_, run.seed).scenario, run.seed, settings);
  if (!failing.has_value()) return kept;
  // A stored case runs without the help of other binaries, so it may fail differently or not at
  // all.
  const std::optional<Failure> again = Rerun(*failing).failure;
  if (!again.has_value() || again->oracle != run.failure->oracle) return kept;
  const bool shrunk = Shrink(&*failing);
  const std::string name = KeptName(*report_, run);
  const std::string stored = name + kFailureEnding;
  const std::string path = (fs::path(options_.folder) / stored).string();
  if (!WriteFailureFile(*failing, shrunk, path, program_)) {
    kept.trouble = path + ": cannot be written";
    return kept;
  }
  kept.stored = stored;
  kept.size = DescribeSize(*failing->scenario);
  Trace trace;
  RunSettings record;
  record.recording = &trace;
  Rerun(*failing, record);
  trace.replay = ShellQuoted(plan_.program) + " replay " + ShellQuoted(path);
  trace.commit = ProgramCommit();
  program_.hooks->CompleteTrace(&trace);
  const std::string page = name + ".html";
  const bool written = WriteText(fs::path(options_.folder) / page, reports::TracePage(trace));
  if (written) kept.trace = page;
  if (!written) kept.trouble = page + ": cannot be written";
  return kept;
}

bool Keeper::Collect(size_t kind, const WorkerPool::Outcome& outcome) {
  if (!outcome.result.has_value()) return true;  // The failure kills any process that runs it.
  const Kept kept = nlohmann::json::parse(*outcome.result).get<Kept>();
  reports::FailureGroup& group = report_->groups[kind];
  group.stored = kept.stored;
  group.trace = kept.trace;
  group.small_size = kept.size;
  if (kept.trouble.empty()) return true;
  std::fprintf(stderr, "--out: %s\n", kept.trouble.c_str());
  return false;
}

bool Keeper::KeepAll() {
  const size_t kinds = std::min(report_->groups.size(), kKindsMax);
  size_t next = 0, done = 0;
  bool good = true;
  ProgressLine progress(HostConsole(), HostClock());
  const auto show = [&] {
    const auto left = std::chrono::duration_cast<std::chrono::seconds>(shrink_until_ - Time::now());
    progress.Show(absl::StrFormat("keeping failures: %d of %d kinds, up to %d s for shrinking them",
                                  done, kinds, std::max<int64_t>(left.count(), 0)));
  };
  show();
  WorkerPool pool(options_.jobs, [this](uint64_t kind) {
    return nlohmann::json(Keep(report_->groups[kind].runs.front())).dump();
  });
  const bool ran = pool.Run(
      [&]() -> std::optional<uint64_t> {
        if (next == kinds) return std::nullopt;
        return next++;
      },
      [&](uint64_t kind, const WorkerPool::Outcome& outcome) {
        ++done;
        good = Collect(kind, outcome) && good;
      },
      [&] {
        if (progress.IsDue()) show();
      });
  progress.Clear();
  if (kinds < report_->groups.size()) {
    std::fprintf(stderr, "stored: the first %zu of %zu kinds of failures\n", kinds,
                 report_->groups.size());
  }
  return good && ran;
}

}  // namespace

std::string KeptName(const reports::CampaignReport& report, const RunRecord& run) {
  return reports::NameOf(report, run.scenario) + "-" + std::to_string(run.seed);
}

bool KeepFailures(const CommandContext& program, const CampaignPlan& plan,
                  const KeepOptions& options, reports::CampaignReport* report) {
  if (report->groups.empty()) return true;
  return Keeper(program, plan, options, report).KeepAll();
}

}  // namespace paxsim
