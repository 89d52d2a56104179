#include "sim/store/oracles/probe/power_cut_probe.h"

#include <algorithm>
#include <utility>

#include "core/paxoslog/default_object.h"
#include "sim/store/oracles/probe/aside.h"
#include "sim/store/oracles/probe/damage_probe.h"
#include "sim/store/oracles/probe/engine_limits.h"
#include "sim/store/oracles/probe/engine_probe.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "sim/store/oracles/probe/load_probe.h"
#include "sim/store/oracles/probe/log_probe.h"
#include "sim/store/oracles/shadow/store_shadow.h"

namespace paxosstore::sim {

PowerCutProbe::PowerCutProbe(World* world, const ProbeOptions& options)
    : world_(world), options_(options) {
  if (!options_.any()) return;
  if (options_.one_boundary_in > 0) world_->oracles().set_state_book(&book_);
  for (const NodeId node : world_->nodes()) {
    for (const ShardId shard : world_->shards()) {
      machines_.push_back({node, shard, std::make_unique<DamageProbe>(world, node, shard)});
      world_->host(node, shard).disk().set_on_boundary([this, &machine = machines_.back()] {
        AtBoundary(machine);
      });
    }
  }
}

PowerCutProbe::~PowerCutProbe() {
  if (options_.one_boundary_in > 0) world_->oracles().set_state_book(nullptr);
  for (const Machine& machine : machines_) {
    world_->host(machine.node, machine.shard).disk().set_on_boundary(nullptr);
  }
}

// Only members are probed, because a node that has left the shard deletes its replica.
bool PowerCutProbe::MayProbe(const Machine& machine) const {
  return !world_->judge().failed() &&
         std::ranges::count(world_->MembersOf(machine.shard), machine.node) > 0;
}

void PowerCutProbe::AtBoundary(Machine& machine) {
  RandomStream random(SubSeed(world_->seed(), "power-cut probe", seen_++), nullptr);
  // Recovery is not required to restore data that the disk has silently damaged.
  if (random.Chance({options_.one_boundary_in > 0, options_.one_boundary_in}) &&
      MayProbe(machine) &&
      world_->tally(kPowerCutName)
          .JudgedUnless(world_->host(machine.node, machine.shard).disk().damaged(),
                        kDiskIsHarmed)) {
    ++boundaries_;
    const Aside aside;
    Probe(machine, random);
  }
  if (options_.engines_one_in > 0) MaybeProbeEngines(machine, random);
  if (options_.damage_one_in == 0) return;
  machine.damage->Observe(random);
  if (random.Below(options_.damage_one_in) == 0 && MayProbe(machine)) {
    const Aside aside;
    machine.damage->Probe(random);
  }
}

// The durable content of a disk changes only at boundaries. So at the first boundary after an
// engine has reported something as durable, that content is still what it was at the time of the
// report.
void PowerCutProbe::MaybeProbeEngines(Machine& machine, RandomStream& random) {
  const ReplicaHost& host = world_->host(machine.node, machine.shard);
  const StoreShadow* const shadow = host.shadow();
  if (shadow == nullptr || shadow->falsified() || shadow->engine().versions() == 0) return;
  const bool has_reported =
      std::exchange(machine.engine_reports, shadow->engine_reports()) != shadow->engine_reports();
  // Tiny engines reach thousands of such boundaries, so the probes become rarer as they add up.
  if (random.Below(options_.engines_one_in * (1 + images_ / 4)) != 0) return;
  const SimDirectory& directory = host.disk().directory();
  if ((!has_reported && directory.cached() == directory.durable()) || !MayProbe(machine)) return;
  const Aside aside;
  Choices choices;  // By default, everything unsynced is lost.
  if (!has_reported || random.Below(2) == 0) choices.Sample(&random);
  CrashImage image = BuildCrashImage(directory, choices);
  ++images_;
  world_->tally(kPowerCutName + std::string(": engines"))
      .JudgedUnless(shadow->harmed(), kDiskIsHarmed);
  const auto fail = [&](const char*, const std::string& what) {
    world_->judge().Fail(kPowerCutName, shadow->name() + ": " + what +
                                            "\n  after a power cut with" +
                                            (image.story.empty() ? " nothing lost" : image.story));
  };
  ProbeEngines(std::move(image.files), world_->options().engines, shadow->engine(),
               {fail, [shadow] { return shadow->harmed(); }}, random);
}

void PowerCutProbe::Finish() {
  RandomStream random(SubSeed(world_->seed(), "last probe"), nullptr);
  std::vector<const Machine*> unharmed;
  for (const Machine& machine : machines_) {
    const StoreShadow* const shadow = world_->host(machine.node, machine.shard).shadow();
    if (shadow != nullptr && !shadow->harmed() && MayProbe(machine)) unharmed.push_back(&machine);
  }
  if (unharmed.empty()) return;
  const Machine& machine = *unharmed[random.Below(unharmed.size())];
  const Aside aside;
  if (options_.damage_one_in > 0) machine.damage->Probe(random);
  if (options_.engines_one_in == 0) return;
  const ReplicaHost& host = world_->host(machine.node, machine.shard);
  const auto fail = [&](const char* oracle, const std::string& what) {
    world_->judge().Fail(oracle, host.shadow()->name() + ": " + what);
  };
  Judges(world_->tally(kLogWorksName),
         ProbeLogWork(ImageOfPlatters(host.disk().directory().durable()), world_->options().store,
                      host.shadow()->log(), {fail, [] { return false; }}, random));
  world_->tally(kSpaceGivenBackName).Judged();
  ProbeEngineSpace(ImageOfPlatters(host.disk().directory().durable()), world_->options().engines,
                   host.shadow()->engine(), {fail, [] { return false; }});
  if (host.shadow()->falsified()) return;
  world_->tally(kEngineLimitsName).Judged();
  world_->tally(kEngineReportsName).Judged();
  ProbeEnginesUnderLoad(host.disk().directory().durable(), world_->options().engines,
                        host.shadow()->engine(), {fail, [] { return false; }}, random.Next());
}

void PowerCutProbe::Probe(const Machine& machine, RandomStream& random) {
  Choices choices;
  TryImage(machine, choices);  // everything unsynced is lost
  if (CountImages(machine) <= options_.images_max) {
    while (choices.Advance()) TryImage(machine, choices);
    return;
  }
  for (uint32_t i = 1; i < options_.images_max; ++i) {
    choices.Sample(&random);
    TryImage(machine, choices);
  }
}

uint32_t PowerCutProbe::CountImages(const Machine& machine) const {
  const DiskModel& disk = world_->host(machine.node, machine.shard).disk();
  Choices choices;
  uint32_t count = 0;
  do {
    BuildCrashImage(disk.directory(), choices);
  } while (++count <= options_.images_max && choices.Advance());
  return count;
}

void PowerCutProbe::TryImage(const Machine& machine, Choices& choices) {
  if (world_->judge().failed()) return;
  ++images_;
  const DiskModel& disk = world_->host(machine.node, machine.shard).disk();
  CrashImage image = BuildCrashImage(disk.directory(), choices);
  ImageRecovery recovery(std::move(image.files), world_->options().store);
  std::optional<std::string> wrong;
  if (!recovery.status().ok()) {
    wrong = "does not open: " + std::string(recovery.status().message());
  } else {
    wrong = Judge(machine, recovery.store());
  }
  if (!wrong.has_value()) return;
  world_->judge().Fail(kPowerCutName, "n" + ToString(machine.node) + "/s" +
                                          ToString(machine.shard) + " " + *wrong +
                                          "\n  after a power cut with" +
                                          (image.story.empty() ? " nothing lost" : image.story));
}

std::optional<std::string> PowerCutProbe::Judge(const Machine& machine, EntryStore& store) const {
  std::vector<ObjectTrack>& objects = world_->oracles().ledger().objects();
  uint64_t written = 0;
  for (size_t index = 0; index < objects.size(); ++index) {
    if (world_->placement().ShardOfObject(objects[index].name) != machine.shard) continue;
    if (!objects[index].members.IsHeldBy(machine.node)) {
      // The node may still have the record of an object that it has handed over.
      written += store.SummaryOf(objects[index].name).has_value() ? 1 : 0;
      continue;
    }
    const absl::StatusOr<LogState> state = LoadOrInherit(store, objects[index].name);
    if (!state.ok()) {
      return "cannot read " + objects[index].name + ": " + std::string(state.status().message());
    }
    if (auto wrong = JudgeObject(machine, index, *state)) {
      return "recovers for " + objects[index].name + " version " + ToString(state->chosen) +
             ", pending " + ToString(state->pending) + ": " + *wrong;
    }
    written += state->unrecorded ? 0 : 1;
  }
  if (store.counts().objects > written) return "holds objects that were never written";
  return std::nullopt;
}

std::optional<std::string> PowerCutProbe::JudgeObject(const Machine& machine, size_t index,
                                                      const LogState& state) const {
  const NodeId node = machine.node;
  ObjectTrack& object = world_->oracles().ledger().objects()[index];
  // After disk errors, a store may discard its votes and mark the object as recovering. It then
  // recovers them from the other replicas, so the image does not have to contain them.
  if (state.recovering && world_->host(node, machine.shard).disk().errors_given() > 0)
    return std::nullopt;
  const uint64_t durable_chosen = object.nodes[IndexOf(node)].durable_chosen;
  if (state.chosen.value() < durable_chosen) {
    return "entry " + std::to_string(durable_chosen) + " was stored as chosen";
  }
  if (state.chosen_value != nullptr) {
    const EntryTrack& track = object.At(state.chosen);
    const bool same = track.chosen && track.chosen_id == state.chosen_value->id &&
                      (!track.content_seen || track.digest == StampOf(*state.chosen_value).digest);
    if (!same) return "another value, or none, was chosen there";
  }
  const EntryId pending = state.chosen.Next();
  const EntryTrack& track = object.At(pending);
  const Ballot promise = track.durable_promise[IndexOf(node)];
  if (state.pending.promised < promise) return "promise " + ToString(promise) + " was durable";
  const Ballot accept = track.DurableAccept(node);
  if (state.pending.accepted < accept) return "an accept at " + ToString(accept) + " was durable";
  for (uint64_t e = pending.value() + 1; e <= object.entries.size(); ++e) {
    if (!object.entries[e - 1].durable_promise[IndexOf(node)].IsNone()) {
      return "a promise of entry " + std::to_string(e) + " was durable";
    }
  }
  if (!book_.Has(index, node, pending, state.pending)) return "the node never was in that state";
  return std::nullopt;
}

}  // namespace paxosstore::sim
