#include "sim/store/run/run.h"

#include <paxsim/check_guard.h>
#include <paxsim/judge.h>

#include <memory>
#include <utility>

#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/scenario_run.h"
#include "sim/store/run/thresholds.h"

namespace paxosstore::sim {
namespace {

std::unique_ptr<ScenarioRun> MakeRun(const Scenario& drawn, uint64_t seed,
                                     const RunOptions& options) {
  return (drawn.level == Level::kNodes ? MakeNodeRun : MakeShardRun)(drawn, seed, options);
}

}  // namespace

RunReport RunScenario(const Scenario& scenario, uint64_t seed, const RunOptions& options) {
  Scenario drawn = DrawSwarm(scenario, seed);
  if (options.guests != nullptr) KeepUsualThresholds(ThresholdInfo::kFormat, &drawn);
  // Guests do not report their times, without which a long transaction has too many outcomes.
  if (options.guests != nullptr) drawn.workload.transaction_length = 0;
  const ScopedThresholds thresholds(drawn.thresholds);
  const CheckGuard guard;
  return MakeRun(drawn, seed, options)->Complete(scenario);
}

void DeriveCounts(RunReport* report) {
  report->faults = report->fault_events;
  for (const FaultKind& kind : StoreFaultKinds()) {
    if (!Injects(kind)) report->faults.erase(std::string(kind.name()));
  }
  report->counters = report->completed;
  report->counters[kEntriesCounter] = report->entries_chosen;
  report->counters[kProbedImagesCounter] = report->probed_images;
}

Scenario WrittenOut(const Scenario& scenario, const RunReport& report) {
  Scenario written = DrawSwarm(scenario, report.seed);
  written.campaign_weight = 0;
  written.faults = {};
  written.fault_time = report.plan.fault_time.value_or(written.fault_time);
  written.calm_time = report.plan.calm_time;
  const uint64_t event_budget = std::exchange(written.event_budget, 0);
  written.events = *report.plan.faults;
  // A latency bound is a statement about the whole load, so the clients keep drawing it.
  if (report.failure.has_value() && report.failure->oracle == kLatencyBoundName) return written;
  written.workload.script = report.operations;
  // With listed operations, the budget only limits the number of cases of the failover phase.
  if (written.failover && !report.operations.empty()) written.event_budget = event_budget;
  return written;
}

std::string ActorName(const Scenario& scenario, uint64_t seed, ActorId actor) {
  const Scenario drawn = DrawSwarm(scenario, seed);
  const RunOptions options;
  return MakeRun(drawn, seed, options)->NameOf(actor);
}

}  // namespace paxosstore::sim
