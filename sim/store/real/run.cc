#include "sim/store/real/run.h"

#include <paxsim/os.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <optional>
#include <thread>
#include <utility>

#include "core/base/status_macros.h"
#include "core/replica/context/shard_stats.h"
#include "core/runtime/console.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/real/final_reads.h"
#include "sim/store/real/load.h"
#include "sim/store/real/testbed.h"
#include "sim/store/real/verdict.h"
#include "sim/store/run/run.h"
#include "sim/store/shards/operator.h"

namespace paxosstore::sim::real {
namespace {

constexpr std::chrono::milliseconds kStep{10};
// How long a node may take to serve after a start. It first reads all of its data, and the host may
// be slow.
constexpr Duration kServeMax = Seconds(60);
constexpr size_t kLogLinesShown = 15;

class RealRun {
 public:
  RealRun(const sim::Scenario& scenario, uint64_t seed, const RealOptions& options, Testbed* room)
      : scenario_(scenario),
        testbed_(room),
        history_(static_cast<uint32_t>(ObjectNames(scenario.workload).size())),
        load_((options.system.empty() ? StartRespLoad : StartPlainLoad)(
            {&scenario, seed, room->Addresses(room->cluster().nodes()), &history_})),
        judge_([this] { return sim::Moment{now()}; }) {}

  void Faults();
  void Calm();
  void ReadBack();
  RealReport Finish(uint64_t seed, uint64_t budget);

 private:
  Instant now() const { return history_.clock().now(); }
  void ShowPhase(const std::string& phase);
  void PassUntil(Instant end, const char* what);
  void WaitForChanges();
  void WaitUntilAllServe();
  void JudgeSilence(const std::string& oracle, const std::string& what);
  std::vector<Address> Members() const {
    return testbed_->Addresses(testbed_->injector().changes().members());
  }

  const sim::Scenario& scenario_;
  Testbed* const testbed_;
  ProgressLine progress_{sim::HostConsole(), sim::HostClock()};
  std::string phase_;  // the phase that was shown last
  SharedHistory history_;
  std::unique_ptr<Load> load_;  // null once the clients have stopped
  Load::Totals totals_;
  sim::Judge judge_;
  RealReport report_;
};

void RealRun::ShowPhase(const std::string& phase) {
  if (std::exchange(phase_, phase) == phase && !progress_.IsDue()) return;
  const Duration whole = scenario_.fault_time + scenario_.grace + scenario_.calm_time;
  progress_.Show(phase, static_cast<double>(now().ns) / static_cast<double>(whole.ns + 1));
}

void RealRun::PassUntil(Instant end, const char* what) {
  while (now() < end && !Interrupted()) {
    testbed_->Step(now());
    ShowPhase(what);
    std::this_thread::sleep_for(kStep);
  }
}

void RealRun::Faults() { PassUntil(Instant{} + scenario_.fault_time, "clients and faults"); }

void RealRun::Calm() {
  testbed_->Heal();
  WaitForChanges();
  WaitUntilAllServe();
  if (report_.serves_again.has_value())
    load_->ExpectAnswers(testbed_->injector().changes().members());
  PassUntil(Instant{} + scenario_.fault_time + scenario_.grace + scenario_.calm_time,
            "clients, no faults");
  totals_ = std::exchange(load_, nullptr)->Stop();
  if (const std::optional<ShardStats> counters = AskForCounters(Members())) {
    report_.figures = Figures{*counters, testbed_->CountSyncs(), {}};
  }
}

void RealRun::WaitForChanges() {
  const Operator& changes = testbed_->injector().changes();
  const Instant deadline = now() + kServeMax;
  while (!changes.idle() && now() < deadline && !Interrupted()) {
    PassUntil(now() + Milliseconds(50), "members change");
  }
  if (changes.idle()) return;
  judge_.Fail(sim::kChangesEndName, "paxosctl says:\n" + LastLines(changes.log(), kLogLinesShown));
}

void RealRun::JudgeSilence(const std::string& oracle, const std::string& what) {
  // The judge keeps only one failure, and an allowed failure must not hide a wrong answer.
  if (MayFail(scenario_, oracle)) {
    report_.run.allowed_failure = sim::Failure{oracle, what, {now()}};
  } else if (MajorityUndamaged(testbed_->injector().done(), scenario_)) {
    judge_.Fail(oracle, what);
  } else {
    report_.run.allowed_failure =
        sim::Failure{oracle, "too many disks were damaged; " + what, {now()}};
  }
}

void RealRun::WaitUntilAllServe() {
  const Instant healed = now();
  std::optional<NodeId> silent = testbed_->FindSilent();
  while (silent.has_value() && now() < healed + kServeMax && !Interrupted()) {
    PassUntil(now() + Milliseconds(50), "nodes restart");
    silent = testbed_->FindSilent();
  }
  if (!silent.has_value()) {
    report_.serves_again = now() - healed;
    return;
  }
  JudgeSilence("progress after healing",
               "node " + ToString(*silent) + ": " +
                   WhyNotServing(testbed_->cluster().plan(*silent).address) +
                   "; the end of its log:\n" +
                   LastLines(testbed_->cluster().plan(*silent).log, kLogLinesShown));
}

void RealRun::ReadBack() {
  if (judge_.failed() || !report_.serves_again.has_value()) return;
  const sim::CommandMaker commands(&scenario_.workload);
  FinalReads reads(Members(), &commands, &history_);
  const Instant deadline = now() + std::max(scenario_.convergence_max, kServeMax);
  for (uint32_t object = 0; object < history_.whole().objects(); ++object) {
    if (history_.whole().of(object).empty() || Interrupted()) continue;
    ShowPhase("reading everything back from each node");
    testbed_->Step(now());
    const std::optional<FinalReads::Difference> difference = reads.FindDifference(object, deadline);
    if (!difference.has_value()) continue;
    if (difference->silence) {
      JudgeSilence(sim::kConvergenceName, difference->text);
    } else {
      judge_.Fail(sim::kConvergenceName, difference->text);
    }
    break;  // the deadline has passed
  }
  report_.reads_back = reads.reads();
}

RealReport RealRun::Finish(uint64_t seed, uint64_t budget) {
  sim::RunReport& run = report_.run;
  run.scenario = scenario_.name;
  run.seed = seed;
  run.ended_at = now();
  run.nodes = scenario_.world.nodes;
  run.starts = testbed_->cluster().starts();
  run.clients = totals_.counters;
  run.answered = run.clients.ok;
  run.unknown = run.clients.unknown;
  run.not_done = run.clients.not_done;
  run.fault_events = testbed_->injector().counts();
  run.network = testbed_->links();
  run.performance = {run.network.sent, run.network.bytes, 0, 0, {}};
  DeriveCounts(&run);
  run.history = SplitByKey(Record(history_.whole(), ObjectNames(scenario_.workload)));
  if (report_.figures.has_value()) report_.figures->took = TimesOf(*run.history);
  AddWallTimes(testbed_->injector().done(), history_.clock().WallAt(Instant{}).ms, &*run.history);
  run.history->scenario = scenario_.name;
  run.history->seed = seed;
  ShowPhase("checking the history");
  report_.undecided = CheckHistory(*run.history, budget, &judge_);
  // A failure that the clients have found takes precedence, because the other checks come later.
  for (const std::optional<sim::Failure>& failure : {judge_.failure(), totals_.failure}) {
    if (!failure.has_value()) continue;
    (MayFail(scenario_, failure->oracle) ? run.allowed_failure : run.failure) = failure;
  }
  const std::vector<AppliedFault> injections =
      AppliedFaultsOf(testbed_->injector().done(), run.nodes, Instant{} + scenario_.fault_time);
  report_.waits = LongestWaits(injections, totals_.waits);
  report_.vitals = testbed_->vitals();
  for (const NodeId node : testbed_->cluster().nodes()) {
    report_.ends.push_back(testbed_->cluster().ends(node));
    report_.logs.push_back(CountLogLines(testbed_->cluster().plan(node).log));
  }
  return std::move(report_);
}

Figures Simulate(const sim::Scenario& scenario, uint64_t seed) {
  sim::RunOptions options;
  options.history = true;
  const sim::RunReport run = sim::RunScenario(scenario, seed, options);
  return {run.shards, run.disks.syncs, TimesOf(*run.history)};
}

// Clients begin only when all nodes serve: a run measures faults, not the start of a cluster.
absl::Status StartNodes(Testbed& room) {
  const Stopwatch clock;
  for (const NodeId node : room.cluster().nodes()) room.cluster().Start(node);
  for (;;) {
    const std::optional<NodeId> silent = room.FindSilent();
    if (!silent.has_value()) return absl::OkStatus();
    if (Interrupted()) return absl::CancelledError("interrupted");
    const NodePlan& plan = room.cluster().plan(*silent);
    const bool ended = room.cluster().HasEnded(*silent);
    if (ended || clock.now() > Instant{} + kServeMax) {
      return absl::UnavailableError(
          "node " + ToString(*silent) +
          (ended ? " ended at once" : ": " + WhyNotServing(plan.address)) + "; the end of " +
          plan.log + ":\n" + LastLines(plan.log, kLogLinesShown));
    }
    std::this_thread::sleep_for(kStep);
  }
}

}  // namespace

absl::StatusOr<RealReport> RunForReal(const sim::Scenario& scenario, uint64_t seed,
                                      const RealOptions& options) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Testbed> room, PrepareTestbed(scenario, seed, options));
  const InterruptionGuard guard;
  RETURN_IF_ERROR(StartNodes(*room));
  RealRun run(scenario, seed, options, room.get());
  run.Faults();
  run.Calm();
  run.ReadBack();
  if (Interrupted()) return absl::CancelledError("interrupted");
  RealReport report = run.Finish(seed, options.budget);
  if (report.figures.has_value()) report.simulated = Simulate(scenario, seed);
  return report;
}

}  // namespace paxosstore::sim::real
