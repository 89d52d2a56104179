#include "sim/shrink/shrink.h"

#include <algorithm>
#include <utility>

#include "sim/shrink/minimise.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/probe/power_cut_probe.h"

namespace paxosstore::sim {
namespace {

// The purposes whose random choices shrinking can remove. The most exotic ones are tried first, so
// that the choices that remain random are the most ordinary ones.
constexpr Purpose kByChance[] = {
    purposes::kReorder,     purposes::kDuplicate,      purposes::kLoss,
    purposes::kClientLoss,  purposes::kAbandon,        purposes::kFailedSync,
    purposes::kCrashNames,  purposes::kCrashPages,     purposes::kDiskRead,
    purposes::kRetryPause,  purposes::kClientDelay,    purposes::kSyncTime,
    purposes::kDelay,       PurposeOf(Draw::kBackoff), PurposeOf(Draw::kPeerChoice),
    PurposeOf(Draw::kSweep)};
// A list of choices longer than this explains nothing, so all choices of that purpose then stay
// random.
constexpr size_t kKeptMax = 40;
constexpr size_t kRoundsMax = 4;
// Pairs of operations are removed only from scripts up to this length; longer ones would take too
// many runs.
constexpr size_t kPairsMax = 12;

class Shrinker {
 public:
  Shrinker(FailureCase failing, ShrinkOptions options)
      : best_(std::move(failing)), options_(std::move(options)) {}

  ShrinkResult Run();

 private:
  // Runs the candidate. If the same oracle fails, makes it the best case and returns true.
  bool Try(const FailureCase& candidate);
  template <typename Change>
  bool TryWith(Change change) {
    FailureCase candidate = best_;
    change(candidate);
    return Try(candidate);
  }
  void Shorten();
  void SmallSegments();
  void ProbeEverywhere();
  void DropWhatComesAfter();
  void DropEvents();
  void Retime();
  void DropOperations(size_t pairs_max = 0);
  void Calm(Purpose purpose);
  void Plain();
  size_t Size() const;

  FailureCase best_;
  ShrinkOptions options_;
  std::string step_;
  uint64_t runs_ = 0;
  bool stopped_ = false;
};

bool Shrinker::Try(const FailureCase& candidate) {
  if (stopped_ || runs_ >= options_.runs_max) {
    stopped_ = true;
    return false;
  }
  ++runs_;
  const RunReport report = Rerun(candidate);
  const bool same = report.failure.has_value() && report.failure->oracle == best_.failure.oracle;
  if (same) {
    best_ = candidate;
    best_.failure = *report.failure;
    best_.trace_hash = report.trace_hash;
  }
  if (options_.progress && !options_.progress(step_, runs_, best_)) stopped_ = true;
  return same;
}

// Searches for the earliest end time at which the run still fails, in steps of 1/32 of the run.
void Shrinker::Shorten() {
  step_ = "duration";
  const Instant whole = best_.failure.moment.time;
  int64_t low = 0, high = 32;
  while (high - low > 1) {
    const int64_t middle = (low + high) / 2;
    const Instant until = Instant{} + (whole - Instant{}) * middle / 32;
    (TryWith([&](FailureCase& c) { c.until = until; }) ? high : low) = middle;
  }
}

// A failure that needs the log to fill its segments takes fewer operations if they are small.
void Shrinker::SmallSegments() {
  step_ = "segments";
  for (const uint64_t kib : {8, 32}) {
    const uint64_t bytes = kib << 10;
    if (best_.scenario.world.store.segment_bytes <= bytes) return;
    if (TryWith([bytes](FailureCase& c) { c.scenario.world.store.segment_bytes = bytes; })) return;
  }
}

// A sync boundary that was probed by chance is no longer probed once shrinking moves it, so probe
// every boundary.
void Shrinker::ProbeEverywhere() {
  step_ = "probes";
  TryWith([](FailureCase& c) { c.scenario.probe = {1, 8}; });
}

void Shrinker::DropWhatComesAfter() {
  step_ = "what comes after";
  const Instant end = best_.failure.moment.time;
  TryWith([end](FailureCase& c) {
    std::erase_if(c.scenario.events, [end](const Fault& f) { return f.at > end; });
    std::erase_if(c.scenario.workload.script, [end](const auto& o) { return o.at > end; });
  });
}

void Shrinker::DropEvents() {
  step_ = "faults";
  const FaultPlan all = best_.scenario.events;
  Minimise(all.size(), [&](const std::vector<size_t>& kept) {
    return TryWith([&](FailureCase& c) { c.scenario.events = Pick(all, kept); });
  });
}

// Sets the start time of each client operation to the time at which it began in the failing run.
// An operation waits for its client's previous one, so it could otherwise begin earlier when the
// shrinker removes that one.
void Shrinker::Retime() {
  step_ = "operations";
  RunOptions options;
  options.tape = true;
  const std::optional<Tape> tape = Rerun(best_, std::move(options)).tape;
  if (tape->operations.empty()) return;
  TryWith([&](FailureCase& c) { c.scenario.workload.script = tape->operations; });
}

void Shrinker::DropOperations(size_t pairs_max) {
  Retime();
  const std::vector<ScriptedOperation> all = best_.scenario.workload.script;
  const auto fails = [&](const std::vector<size_t>& kept) {
    if (kept.empty()) return false;  // an empty script means random operations
    return TryWith([&](FailureCase& c) { c.scenario.workload.script = Pick(all, kept); });
  };
  Minimise(all.size(), fails, pairs_max);
}

void Shrinker::Calm(Purpose purpose) {
  step_ = std::string(ToString(purpose));
  for (const Restriction& only : best_.scenario.only) {
    if (only.purpose == purpose && only.kept.empty()) return;
  }
  RunOptions options;
  options.tape = true;
  const std::optional<Tape> tape = Rerun(best_, std::move(options)).tape;
  const std::vector<Occasion> made = tape->made[static_cast<size_t>(purpose)].kept;
  const FailureCase before = best_;
  const auto restricted = [&](std::vector<Occasion> kept) {
    return TryWith([&](FailureCase& c) {
      std::erase_if(c.scenario.only, [&](const Restriction& r) { return r.purpose == purpose; });
      c.scenario.only.push_back({purpose, std::move(kept)});
    });
  };
  if (made.empty()) {
    restricted({});
    return;
  }
  const std::vector<size_t> kept = Minimise(made.size(), [&](const std::vector<size_t>& places) {
    return restricted(Pick(made, places));
  });
  if (kept.size() > kKeptMax) best_ = before;
}

// Tries to reset the settings that the scenario or the swarm chose, one group at a time.
void Shrinker::Plain() {
  step_ = "settings";
  const Scenario usual;
  const auto set = [this](auto change) { TryWith([&](FailureCase& c) { change(c.scenario); }); };
  set([](Scenario& s) { s.world.shards = 1; });
  set([](Scenario& s) { s.buggify.reset(); });
  set([](Scenario& s) { s.probe = {}; });
  set([](Scenario& s) { s.failover = false; });
  if (best_.scenario.world.nodes > 3) {
    set([](Scenario& s) {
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
    });
  }
  set([&](Scenario& s) { s.world.shard = usual.world.shard; });
  set([&](Scenario& s) {
    const storage::StoreOptions its_own = std::exchange(s.world.store, usual.world.store);
    s.world.store.segment_bytes = its_own.segment_bytes;  // the default is slow to recover
    s.world.store.repair = its_own.repair;                // else a lost disk may lose data
  });
  set([&](Scenario& s) { s.world.disk = usual.world.disk; });
  set([&](Scenario& s) { s.world.link = usual.world.link; });
  set([&](Scenario& s) { s.workload.latency = usual.workload.latency; });
  set([&](Scenario& s) { s.workload.loss = {}; });
  set([&](Scenario& s) { s.workload.links = {}; });
  set([&](Scenario& s) { s.workload.attempt_timeout = usual.workload.attempt_timeout; });
  set([&](Scenario& s) { s.workload.mix = usual.workload.mix; });
}

size_t Shrinker::Size() const {
  size_t size = best_.scenario.events.size() + best_.scenario.workload.script.size();
  for (const Restriction& only : best_.scenario.only) size += only.kept.size();
  return size;
}

ShrinkResult Shrinker::Run() {
  // Removing operations would keep this failure and lose its cause.
  if (best_.failure.oracle == kSomethingAcknowledged) return {std::move(best_), runs_, true};
  const bool at_the_probe = best_.failure.oracle == PowerCutProbe::kName;
  if (at_the_probe || best_.failure.oracle == "storage recovers") SmallSegments();
  if (at_the_probe) ProbeEverywhere();
  // Liveness is checked at the end of the phases, so an earlier end would only hide the failure.
  const bool at_the_end =
      best_.failure.oracle == kConvergenceName || best_.failure.oracle == "progress after healing";
  for (size_t round = 0; round < kRoundsMax && !stopped_; ++round) {
    const size_t before = Size();
    if (!at_the_end) {
      Shorten();
      DropWhatComesAfter();
    }
    DropOperations();
    DropEvents();
    for (const Purpose purpose : kByChance) Calm(purpose);
    if (round == 0) Plain();
    DropOperations();
    DropEvents();
    if (round > 0 && Size() == before) break;
  }
  // Repeat until neither pass removes anything. Only then is every remaining event and operation
  // necessary.
  for (size_t before = Size() + 1; Size() < before && !stopped_;) {
    before = Size();
    DropOperations(kPairsMax);
    DropEvents();
  }
  return {std::move(best_), runs_, !stopped_};
}

}  // namespace

std::span<const Purpose> ByChance() { return kByChance; }

ShrinkResult Shrink(FailureCase failing, ShrinkOptions options) {
  return Shrinker(std::move(failing), std::move(options)).Run();
}

}  // namespace paxosstore::sim
