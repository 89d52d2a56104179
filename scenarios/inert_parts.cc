// A part of a scenario that can have no effect is an error. Otherwise the run would pass without
// testing what its author meant to test.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_join.h"
#include "net/node/settings/units.h"
#include "scenarios/bind.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::scenarios {
namespace {

void RejectLateEvents(const FieldReader& in, const sim::Scenario& scenario) {
  std::vector<Instant> times;
  in.Each("event", &times, [&](const FieldReader& event, Instant*) {
    const sim::Fault& fault = scenario.events[times.size() - 1];
    event.Check(fault.at + fault.when.delay <= Instant() + scenario.fault_time, "at",
                "the event would never happen, because faults end after " +
                    settings::DurationText(scenario.fault_time) + "; raise phases.faults");
  });
}

void RejectEmptyWindows(const FieldReader& in, const sim::Scenario& scenario) {
  for (const sim::FaultFamilyRow& family : sim::FaultFamilyRows()) {
    const sim::FaultRate& rate = scenario.faults[family.field];
    const Duration first = std::max(rate.from, sim::kRandomFaultsBegin - Instant());
    const bool ends_early = rate.until.ns > 0 && rate.until < scenario.fault_time;
    const Duration last = ends_early ? rate.until : scenario.fault_time;
    in.Check(!rate.on() || first < last, family.field,
             "would never happen, because its faults start after " + settings::DurationText(first) +
                 " and before " + settings::DurationText(last) + "; raise " +
                 (ends_early ? "`until`" : "phases.faults"));
  }
}

void RejectUnsentCommands(const FieldReader& in, const sim::WorkloadSpec& workload) {
  if (workload.mix.empty()) return;
  const std::set<model::KeyType> types = sim::CommandMaker(&workload).TypesOfKeys();
  for (const sim::CommandWeight& named : workload.mix) {
    const bool is_sent = std::ranges::any_of(
        types, [&](model::KeyType type) { return sim::HasForm(type, named.command); });
    in.Check(is_sent, "mix",
             "\"" + named.command +
                 "\" would never be sent, because no key has its type; set a field such as "
                 "hashes_of_ten");
  }
}

void RejectUnusedLua(const FieldReader& in, const sim::WorkloadSpec& workload) {
  const auto steps =
      std::ranges::count(workload.script, sim::OperationKind::kLua, &sim::ScriptedOperation::kind);
  in.Check(!in.Has("lua") || workload.script.empty() || steps > 0, "lua",
           "would never run, because the clients do only the listed operations");
  in.Check(!in.Has("lua") || workload.think.ns > 0, "lua",
           "needs a `think` time above 0, because a step may take no time");
}

void RejectUnusedLoad(const FieldReader& in, const sim::Scenario& scenario) {
  if (!in.Has("load")) return;
  in.Check(scenario.load.on(), "load", "needs `burst` or `expensive`");
  in.Check(scenario.level == sim::Level::kShards && !scenario.swarm && scenario.world.nodes >= 3 &&
               scenario.world.initial_members == 0,
           "load", "needs the level of shards, three or more fixed members, and no swarm");
}

void RejectUnknownOracles(const FieldReader& in, const std::vector<std::string>& may_fail) {
  for (const std::string& name : may_fail) {
    in.Check(std::ranges::count(sim::OracleNames(), name) > 0, "may_fail",
             "\"" + name + "\" is not an oracle; the oracles are: " +
                 absl::StrJoin(sim::OracleNames(), ", "));
  }
}

}  // namespace

void RejectInertParts(const FieldReader& in, const sim::Scenario& scenario) {
  RejectLateEvents(in, scenario);
  in.Sub("faults", true, [&](const FieldReader& faults) { RejectEmptyWindows(faults, scenario); });
  RejectUnusedLua(in, scenario.workload);
  in.Sub("phases", true, [&](const FieldReader& phases) { RejectUnusedLoad(phases, scenario); });
  RejectUnknownOracles(in, scenario.may_fail);
  if (scenario.swarm) return;  // Each seed draws the types of the keys.
  in.Sub("workload", true,
         [&](const FieldReader& workload) { RejectUnsentCommands(workload, scenario.workload); });
}

}  // namespace paxosstore::scenarios
