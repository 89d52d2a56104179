#include "sim/store/real/verdict.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/sequential.h"

namespace paxosstore::sim::real {

namespace {

// Returns the only key that the operation uses, or "" if it uses several keys.
std::string KeyOf(const sim::Operation& operation) {
  const std::string key(operation.commands.front().Key(0));
  for (const model::Command& command : operation.commands) {
    for (const std::string_view other : command.Keys()) {
      if (other != key) return "";
    }
  }
  return key;
}

}  // namespace

sim::RecordedHistory SplitByKey(sim::RecordedHistory history) {
  std::vector<sim::ObjectHistory> all;
  for (sim::ObjectHistory& object : history.objects) {
    std::map<std::string, sim::ObjectHistory> keys;
    for (const sim::Operation& operation : object.operations) {
      const std::string key = KeyOf(operation);
      keys[key].object = key;
      keys[key].operations.push_back(operation);
    }
    if (keys.count("") > 0) {
      all.push_back(std::move(object));
      continue;
    }
    for (auto& [key, operations] : keys) all.push_back(std::move(operations));
  }
  history.objects = std::move(all);
  return history;
}

void AddWallTimes(const sim::FaultPlan& done, int64_t began_ms, sim::RecordedHistory* history) {
  // This covers rounding, and the corrections of the machine's wall clock during a run.
  constexpr int64_t kSlackMs = 20;
  const auto is_clock_fault = [](const sim::Fault& fault) {
    return fault.kind == sim::faults::kDrift || fault.kind == sim::faults::kJumpWall;
  };
  if (std::ranges::any_of(done, is_clock_fault)) return;
  for (sim::ObjectHistory& object : history->objects) {
    if (std::ranges::none_of(object.operations, sim::UsesTime)) continue;
    for (sim::Operation& operation : object.operations) {
      operation.time.now_min = began_ms + operation.started_at.ns / 1'000'000 - kSlackMs;
      if (operation.fate != sim::Fate::kOk) continue;
      operation.time.now_max = operation.time.expired_max =
          began_ms + operation.ended_at.ns / 1'000'000 + kSlackMs;
    }
  }
}

std::vector<std::string> CheckHistory(const sim::RecordedHistory& history, uint64_t budget,
                                      sim::Judge* judge) {
  sim::CheckOptions options;
  options.search_budget = budget;
  std::vector<std::string> undecided;
  for (const sim::ObjectHistory& object : history.objects) {
    const sim::HistoryVerdict verdict = sim::DecideHistory(object.operations, options);
    if (verdict.verdict == sim::Verdict::kUndecided) undecided.push_back(object.object);
    if (verdict.verdict == sim::Verdict::kViolation || sim::FindUnknownCommand(object.operations)) {
      judge->Fail("linearizability", object.object + ": " + verdict.why);
    }
  }
  return undecided;
}

bool MajorityUndamaged(const sim::FaultPlan& done, const sim::Scenario& scenario) {
  if (scenario.world.store.repair) return true;
  std::set<NodeId> damaged;
  for (const sim::Fault& fault : done) {
    if (sim::DamagesStorage(fault.kind)) damaged.insert(fault.node);
  }
  return 2 * damaged.size() < scenario.world.nodes;
}

bool MayFail(const sim::Scenario& scenario, const std::string& oracle) {
  return std::count(scenario.may_fail.begin(), scenario.may_fail.end(), oracle) > 0;
}

}  // namespace paxosstore::sim::real
