#include "sim/store/run/subject/store_case.h"

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "sim/lib/shrink/minimise.h"
#include "sim/lib/trace/story_text.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_catalogue.h"

namespace paxosstore::sim {

RunReport StoreCase::RunWith(uint64_t seed, const RunSettings& settings, RunOptions options) const {
  options.until = settings.until;
  options.last_event = settings.last_event;
  options.variation = settings.variation;
  options.continue_past = settings.continue_past;
  options.record = settings.record;
  options.tape |= settings.choices;
  if (settings.trace) options.trace = settings.trace;
  options.recording = settings.recording;
  if (options.guests == nullptr && guests_) options.guests = guests_();
  const absl::Cleanup restore = [before = ActivePlantedBug()] { ActivatePlantedBug(before); };
  if (!bug_.empty()) {
    const std::optional<PlantedBugInfo> info = FindPlantedBug(bug_);
    CHECK(info.has_value());
    ActivatePlantedBug(info->bug);
  }
  Scenario scenario = scenario_;
  scenario.may_acknowledge_nothing |= settings.may_acknowledge_nothing;
  return RunScenario(scenario, seed, options);
}

RunResult StoreCase::Run(uint64_t seed, const RunSettings& settings) const {
  return ResultOf(RunWith(seed, settings, {}));
}

std::string StoreCase::NameOfActor(uint64_t seed, ActorId actor) const {
  return ActorName(scenario_, seed, actor);
}

std::unique_ptr<Case> StoreCase::Drawn(uint64_t seed) const {
  return std::make_unique<StoreCase>(DrawSwarm(scenario_, seed), bug_);
}

std::unique_ptr<Case> StoreCase::WrittenOut(uint64_t seed, const RunSettings& settings) const {
  RunOptions options;
  options.tape = true;
  const RunReport report = RunWith(seed, settings, std::move(options));
  return std::make_unique<StoreCase>(sim::WrittenOut(scenario_, report), bug_);
}

std::vector<Instant> StoreCase::OperationTimes() const {
  std::vector<Instant> times;
  for (const ScriptedOperation& listed : scenario_.workload.script) times.push_back(listed.at);
  return times;
}

void StoreCase::KeepOperations(const std::vector<size_t>& kept) {
  scenario_.workload.script = Pick(scenario_.workload.script, kept);
}

std::vector<std::string> StoreCase::TellStory(uint64_t seed, const RunSettings& settings,
                                              size_t lines_max) const {
  Trace trace;
  RunSettings recorded = settings;
  recorded.recording = &trace;
  Run(seed, recorded);
  return StoryText(trace, lines_max);
}

RunResult ResultOf(RunReport report) {
  RunResult result;
  result.failure = std::move(report.failure);
  result.allowed_failure = std::move(report.allowed_failure);
  result.trace_hash = report.trace_hash;
  result.events = report.events;
  result.ended_at = report.ended_at;
  result.answered = report.clients.ok;
  result.unknown = report.clients.unknown;
  result.not_done = report.clients.not_done;
  result.performance = {report.network.sent, report.network.bytes, report.disks.syncs,
                        report.disks.bytes_written, report.client_latency};
  result.faults = std::move(report.faults);
  for (const FaultKind& kind : StoreFaultKinds()) {
    if (!Injects(kind)) result.faults.erase(std::string(kind.name()));
  }
  result.sometimes = std::move(report.sometimes);
  result.counters = {{kEntriesCounter, report.entries_chosen},
                     {kProbedImagesCounter, report.probed_images}};
  AddCounts(report.completed, &result.counters);
  result.conditions = std::move(report.conditions);
  if (report.tape.has_value()) result.choices = std::move(report.tape->made);
  result.trace_log = std::move(report.trace_log);
  for (size_t i = 0; i < report.latencies.size(); ++i) {
    if (report.latencies[i] == Latencies()) continue;
    result.latencies[std::string(kNodeFaultNames[i])] = report.latencies[i];
  }
  return result;
}

}  // namespace paxosstore::sim
