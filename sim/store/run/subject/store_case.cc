#include "sim/store/run/subject/store_case.h"

#include <paxsim/judge.h>
#include <paxsim/minimise.h>
#include <paxsim/story_text.h>

#include <algorithm>
#include <utility>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/node_fault.h"
#include "sim/store/oracles/probe/power_cut_probe.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run_report.h"
#include "sim/store/run/store_purposes.h"

namespace paxosstore::sim {

RunReport StoreCase::RunWith(uint64_t seed, const RunSettings& settings, RunOptions options) const {
  static_cast<RunSettings&>(options) = settings;
  if (options.guests == nullptr && guests_) options.guests = guests_();
  const absl::Cleanup restore = [before = ActivePlantedBug()] { ActivatePlantedBug(before); };
  if (!bug_.empty()) {
    const std::optional<PlantedBugInfo> info = FindPlantedBug(bug_);
    CHECK(info.has_value());
    ActivatePlantedBug(info->bug);
  }
  return RunScenario(scenario_, seed, options);
}

RunResult StoreCase::Run(uint64_t seed, const RunSettings& settings) const {
  return RunWith(seed, settings, {});
}

std::string StoreCase::NameOfActor(uint64_t seed, ActorId actor) const {
  return ActorName(scenario_, seed, actor);
}

std::unique_ptr<Case> StoreCase::Drawn(uint64_t seed) const {
  return std::make_unique<StoreCase>(DrawSwarm(scenario_, seed), bug_);
}

std::unique_ptr<Case> StoreCase::WrittenOut(uint64_t seed, const RunSettings& settings) const {
  RunSettings with_choices = settings;
  with_choices.choices = true;
  const RunReport report = RunWith(seed, with_choices, {});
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

Catalogue StoreCatalogue() {
  Catalogue catalogue = CatalogueOf(StoreFaultKinds(), SometimesPoints());
  // The store's own kinds that damage no disk stop processes or change which of them are members.
  for (Catalogue::Kind& kind : catalogue.fault_kinds) {
    if (kind.family == kOtherFaults) kind.family = kProcessFaults;
  }
  catalogue.counters = {
      {kEntriesCounter, "entries chosen", "Entries", ""},
      {kProbedImagesCounter, "power cuts tried", "Power cuts",
       "images of disks, as a cut may leave them, from which recovery was tried"}};
  for (const std::string_view name : kNodeFaultNames) catalogue.latencies.emplace_back(name);
  catalogue.oracles = OracleNames();
  // Assertions and exceptions fail a run too, but they have no cases to count.
  for (const char* name : {"check", "exception"}) std::erase(catalogue.oracles, name);
  return catalogue;
}

namespace {

// The purposes whose random choices shrinking can remove. The most exotic ones are tried first, so
// that the choices that remain random are the most ordinary ones. Draw::kPeerChoice always stays
// random: it also makes the ids of empty disks, and a correct store fails if two of those are
// equal.
constexpr Purpose kByChance[] = {
    purposes::kReorder,  purposes::kDuplicate,      purposes::kLoss,        purposes::kClientLoss,
    purposes::kAbandon,  purposes::kFailedSync,     purposes::kCrashNames,  purposes::kCrashPages,
    purposes::kDiskRead, purposes::kRetryPause,     purposes::kClientDelay, purposes::kSyncTime,
    purposes::kDelay,    PurposeOf(Draw::kBackoff), PurposeOf(Draw::kSweep)};

// Whole nodes first lose the misbehaviour of their clients and the delays between their threads.
constexpr Purpose kByChanceInNodes[] = {
    purposes::kClientManner, purposes::kThreadDelay, purposes::kReorder,    purposes::kDuplicate,
    purposes::kLoss,         purposes::kFailedSync,  purposes::kCrashNames, purposes::kCrashPages,
    purposes::kSyncTime,     purposes::kDelay};

void KeepThreeNodes(Scenario& s) {
  s.world.nodes = 3;
  s.world.parts = 0;
  s.world.between_regions = {};
  s.world.initial_members = std::min(s.world.initial_members, 3u);
  std::erase_if(s.events, [](const Fault& f) {
    return f.node.value() > 3 || f.when.node.value() > 3 || (f.nodes != 0 && f.nodes % 8 == 0);
  });
  for (Fault& fault : s.events) fault.nodes &= 7;
  for (ScriptedOperation& o : s.workload.script) {
    if (o.node.value() > 3) o.node = NodeId((o.node.value() - 1) % 3 + 1);
  }
}

}  // namespace

Case::Simplification StoreCase::Changing(std::function<void(Scenario&)> change) {
  return [change = std::move(change)](Case& c) { change(static_cast<StoreCase&>(c).scenario_); };
}

std::span<const Purpose> StoreCase::RemovableChoices() const {
  if (scenario_.level == Level::kNodes) return kByChanceInNodes;
  return kByChance;
}

// Each change resets one group of the settings that the scenario or the swarm chose.
std::vector<Case::Simplification> StoreCase::Simplifications(const Failure& failure) const {
  // The user has stated these promises for the settings of the scenario.
  if (failure.oracle == kLatencyBoundName || failure.oracle == kExpectedAnswerName) return {};
  std::vector<Simplification> all;
  const auto set = [&all](void (*change)(Scenario&)) { all.push_back(Changing(change)); };
  set([](Scenario& s) { s.world.shards = 1; });
  set([](Scenario& s) { s.buggify.reset(); });
  // A failure rarely needs more than a few thresholds, so they are reset in ever smaller groups.
  std::vector<std::string> names;
  for (const auto& [name, value] : scenario_.thresholds) names.push_back(name);
  for (size_t size = names.size(); size > 0; size = (size + 2) / 4) {
    for (size_t first = 0; first < names.size(); first += size) {
      all.push_back(Changing([=](Scenario& s) {
        for (size_t i = first; i < std::min(first + size, names.size()); ++i)
          s.thresholds.erase(names[i]);
      }));
    }
  }
  if (scenario_.level == Level::kNodes) {
    set([](Scenario& s) { s.node.threads = 1; });
    set([](Scenario& s) { s.node.host_names = false; });
    set([](Scenario& s) { s.node.has_secret = true; });
    if (scenario_.node.peer_tls != "off") set([](Scenario& s) { s.node.peer_tls = "off"; });
    set([](Scenario& s) { s.node.socket_buffer_bytes = NodeOptions().socket_buffer_bytes; });
    set([](Scenario& s) { s.node.server = {}; });
  }
  set([](Scenario& s) { s.probe = {}; });
  set([](Scenario& s) { s.failover = false; });
  if (scenario_.world.nodes > 3) set(KeepThreeNodes);
  if (scenario_.world.old_protocol != 0) set([](Scenario& s) { s.world.old_protocol = 0; });
  if (scenario_.workload.wave_every > Duration())
    set([](Scenario& s) { s.workload.wave_every = {}; });
  set([](Scenario& s) { s.world.shard = Scenario().world.shard; });
  set([](Scenario& s) {
    const storage::StoreOptions its_own = std::exchange(s.world.store, Scenario().world.store);
    // Keep the size of the log segments, because segments of the default size make each restart
    // slow.
    s.world.store.segment_bytes = its_own.segment_bytes;
    // Keep repair enabled, or the loss of a disk would lose data for a different reason.
    s.world.store.repair = its_own.repair;
  });
  set([](Scenario& s) { s.world.disk = Scenario().world.disk; });
  set([](Scenario& s) { s.world.link = Scenario().world.link; });
  set([](Scenario& s) { s.workload.latency = Scenario().workload.latency; });
  set([](Scenario& s) { s.workload.loss = {}; });
  set([](Scenario& s) { s.workload.links = {}; });
  set([](Scenario& s) { s.workload.attempt_timeout = Scenario().workload.attempt_timeout; });
  set([](Scenario& s) { s.workload.mix = Scenario().workload.mix; });
  return all;
}

std::vector<Case::Simplification> StoreCase::Preparations(const Failure& failure) const {
  const bool at_the_probe = failure.oracle == kPowerCutName;
  std::vector<Simplification> all;
  if (!at_the_probe && failure.oracle != "storage recovers") return all;
  // A failure that needs the log to fill its segments takes fewer operations if they are small.
  for (const uint64_t bytes : {8 << 10, 32 << 10}) {
    if (scenario_.world.store.segment_bytes <= bytes) break;
    all.push_back(Changing([bytes](Scenario& s) {
      if (s.world.store.segment_bytes > bytes) s.world.store.segment_bytes = bytes;
    }));
  }
  // A sync boundary that was probed by chance is no longer probed once shrinking moves it, so every
  // boundary is probed.
  if (at_the_probe) all.push_back(Changing([](Scenario& s) { s.probe = {1, 8}; }));
  return all;
}

bool StoreCase::IsCheckedAtTheEnd(const Failure& failure) const {
  return failure.oracle == kConvergenceName || failure.oracle == "progress after healing";
}

}  // namespace paxosstore::sim
