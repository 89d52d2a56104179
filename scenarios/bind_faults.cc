// Binds the families of random faults, and checks that a scenario suits its faults.
#include <string>
#include <vector>

#include "scenarios/bind.h"
#include "scenarios/chance.h"
#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::scenarios {
namespace {

template <typename Io>
void BindTargets(const Io& io, uint32_t last, uint32_t* nodes) {
  std::vector<uint32_t> list;
  for (uint32_t i = 0; i < 32; ++i) {
    if (*nodes >> i & 1) list.push_back(i + 1);
  }
  io.Numbers("node", &list);
  for (const uint32_t node : list) {
    const bool good = node >= 1 && node <= last;
    io.Check(good, "node", std::to_string(node) + " is not a node");
    if (good) *nodes |= 1u << (node - 1);
  }
}

template <typename Io>
void BindRate(const Io& io, uint32_t nodes, sim::FaultRate* rate) {
  if (Io::kReads || rate->from.ns > 0) io.Time("from", &rate->from);
  if (Io::kReads || rate->until.ns > 0) io.Time("until", &rate->until);
  BindTargets(io, nodes, &rate->nodes);
  io.Time("every", &rate->every);
  io.Time("length_min", &rate->length_min);
  io.Time("length_max", &rate->length_max);
  io.Require("every");
  io.Check(rate->on(), "every", "has to be more than 0");
  io.Check(rate->length_min <= rate->length_max, "length_max", "is less than length_min");
}

template <typename Io, typename Value>
void BindSetting(const Io& io, const sim::FaultSetting& setting, Value* value) {
  if constexpr (std::is_same_v<Value, sim::Ratio>) {
    BindChance(io, setting.field, value);
  } else if constexpr (std::is_same_v<Value, Duration>) {
    io.Time(setting.field, value);
  } else if constexpr (std::is_same_v<Value, int64_t>) {
    sim::Ratio share{static_cast<uint64_t>(*value), 1'000'000};
    BindChance(io, setting.field, &share);
    const uint64_t ppm = share.numerator * 1'000'000 / share.denominator;
    io.Check(ppm <= setting.most, setting.field,
             "is more than " + std::to_string(setting.most / 10'000) + "%");
    *value = static_cast<int64_t>(ppm);
  } else {
    io.Number(setting.field, 1, setting.most, value);
  }
}

template <typename Io>
void BindFamily(const Io& io, uint32_t nodes, const sim::FaultFamilyRow& family,
                sim::FaultSpec* spec) {
  sim::FaultRate* const rate = &(*spec)[family.field];
  if (Io::kReads && !family.settings.empty() && io.Has("rate")) {
    io.Sub("rate", true, [&](const Io& in) { BindRate(in, nodes, rate); });
    for (const char* name : {"every", "length_min", "length_max", "from", "until", "node"})
      io.Check(!io.Has(name), name, "cannot be combined with the older form `rate { ... }`");
  } else {
    BindRate(io, nodes, rate);
  }
  for (const sim::FaultSetting& setting : family.settings)
    std::visit([&](auto member) { BindSetting(io, setting, &(spec->*member)); }, setting.member);
}

}  // namespace

template <typename Io>
void BindFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec) {
  for (const sim::FaultFamilyRow& family : sim::FaultFamilyRows()) {
    io.Sub(family.field, (*spec)[family.field].on(),
           [&](const Io& sub) { BindFamily(sub, nodes, family, spec); });
  }
  BindChance(io, "faults_at_steps", &spec->faults_at_steps);
  BindChance(io, "damage_anywhere", &spec->damage_anywhere);
}

void CheckScenarioSuitsFaults(const FieldReader& in, const sim::Scenario& scenario) {
  using enum sim::FaultEffect;
  const auto check_level = [&](const auto& row) {
    const std::string level = row.only == sim::Level::kNodes ? "nodes" : "shards";
    in.Check(row.only.value_or(scenario.level) == scenario.level, "level",
             "has to be \"" + level + "\" for `" + row.field + "`");
  };
  bool damage = false, undetectable = false, changes = false;
  for (const sim::FaultFamilyRow& family : sim::FaultFamilyRows()) {
    if (!scenario.faults[family.field].on()) continue;
    check_level(family);
    damage |= family.effect == kDamage;
    undetectable |= family.effect == kLyingDisk || family.effect == kLostDisk;
    // A swarm draws such a family only for a cluster whose members can change.
    changes |= family.effect == kMemberChange && !scenario.swarm;
  }
  for (const sim::Fault& event : scenario.events) {
    check_level(sim::RowOfKind(event.kind));
    damage |= DamagesStorage(event.kind);
    undetectable |= ExceedsPromise(event.kind);
    changes |= sim::ChangesMembers(event.kind);
  }
  const bool repair = scenario.world.store.repair;
  in.Check(!(damage || undetectable) || scenario.storage_damage, "storage_damage",
           "has to be true if faults damage stored data");
  in.Check(
      !undetectable || !scenario.may_fail.empty() || repair, "may_fail",
      "has to name an oracle if the faults exceed what the store tolerates and `repair` is off");
  in.Check(!changes || scenario.world.initial_members > 0, "cluster",
           "has to name its `initial_members` if members change");
  in.Check(!changes || repair, "repair", "has to be true if members change");
}

template void BindFaults(const FieldReader&, uint32_t, sim::FaultSpec*);
template void BindFaults(const FieldWriter&, uint32_t, sim::FaultSpec*);

}  // namespace paxosstore::scenarios
