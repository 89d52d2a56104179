#include "sim/store/run/scenario_run.h"

#include <algorithm>
#include <utility>

#include "sim/lib/kernel/check_guard.h"
#include "sim/lib/run/stated_oracles.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/model/history/linearizability.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/request_times.h"
#include "sim/store/run/store_purposes.h"

namespace paxosstore::sim {

static auto ExpectationsIn(const std::vector<ScriptedOperation>& operations) {
  return std::ranges::count_if(operations, [](const auto& one) { return !one.expect.empty(); });
}

WorldOptions WorldOptionsOf(const Scenario& scenario, const RunOptions& options) {
  WorldOptions world = scenario.world;
  world.objects = ObjectNames(scenario.workload);
  world.record = options.record;
  world.guests = options.guests;
  return world;
}

void ScenarioRun::Attach(Simulation* simulation, Injector* injector, History* history) {
  simulation_ = simulation;
  injector_ = injector;
  history_ = history;
  injector->Handle(faults::kCutClients,
                   [this](const Fault& fault) { cuts_.Cut(fault, simulation_->now()); });
  judge().ContinuePast(options_.continue_past);
  if (options_.trace) simulation->set_trace(options_.trace);
  if (options_.tape) simulation->decisions().Record();
  for (const Restriction& only : scenario_.only) simulation->decisions().Restrict(only);
  if (options_.variation) simulation->decisions().Vary(*options_.variation, &simulation->queue());
  if (options_.last_event) simulation->StopAfter(*options_.last_event);
  const Ratio active = scenario_.buggify.value_or(Ratio{});
  if (active.numerator > 0) {
    buggify_.emplace(simulation->seed(), active, &simulation->decisions(), &simulation->queue(),
                     BuggifyPoints());
  }
}

RunReport ScenarioRun::Complete(const Scenario& given) {
  bool aborted = false;
  try {
    Execute();
  } catch (const LastEventReached&) {
    aborted = true;
  } catch (const CheckFailed& failed) {
    const EventQueue& queue = simulation_->queue();
    const std::string place =
        failed.node != NodeId() ? "n" + ToString(failed.node) : queue.NameOf(queue.running());
    judge().Fail("check", place + ": " + failed.message, failed.stack);
    aborted = true;
  }
  RunReport report;
  AddCounters(&report);
  // A swarm may draw damage that stops the cluster for good before its first answer.
  const bool may_be_silent = given.may_acknowledge_nothing || (given.swarm && HasLostMajority());
  if (report.clients.ok == 0 && !may_be_silent && !aborted && !EndedEarly()) {
    judge().Fail(
        kSomethingAcknowledged,
        "no operation was acknowledged, so the run has tested nothing; if that is intended, "
        "set checks { may_acknowledge_nothing: true }");
  }
  if (!aborted && !EndedEarly()) CheckStatedProperties(&report);
  FillReport(&report);
  report.conditions.merge(Conditions(given, aborted));
  Finish();
  if (Trace* const trace = options_.recording; trace != nullptr) {
    trace->scenario = scenario_.name;
    trace->clients = scenario_.workload.clients;
    if (trace->failure.has_value() && IsAllowedFailure())
      trace->failure->explanation.insert(0, "The scenario allows this oracle to fail. ");
  }
  return report;
}

bool ScenarioRun::Pass(Duration length) {
  const Instant end = simulation_->now() + length;
  if (!options_.until.has_value() || *options_.until >= end) return simulation_->RunTo(end);
  simulation_->RunTo(*options_.until);
  return false;
}

bool ScenarioRun::PassUntil(Duration length, absl::FunctionRef<bool()> done) {
  if (!budget_.applies()) return Pass(length);
  for (const Instant end = simulation_->now() + length; simulation_->now() < end && !done();) {
    if (!Pass(std::min(EventBudget::kCheckEvery, end - simulation_->now()))) return false;
  }
  return true;
}

bool ScenarioRun::PassFaults() {
  if (!PassUntil(fault_time_, [&] { return budget_.EndsFaults(simulation_->now(), events()); }))
    return false;
  fault_time_ = simulation_->now() - Instant();
  cuts_.Heal();
  return true;
}

void ScenarioRun::CheckLinearizability() {
  constexpr size_t kSearchOperationsMax = 300;
  const bool searches =
      scenario_.search_one_seed_in > 0 &&
      SubSeed(simulation_->seed(), "exact search") % scenario_.search_one_seed_in == 0;
  for (uint32_t object = 0; object < history_->objects() && !judge().failed(); ++object) {
    const std::vector<Operation>& operations = history_->of(object);
    CheckOptions options;
    options.always_search = searches && operations.size() <= kSearchOperationsMax;
    if (const std::optional<std::string> violation = FindViolation(operations, options))
      judge().Fail("linearizability", ObjectNames(scenario_.workload)[object] + ": " + *violation);
  }
}

LuaClients* ScenarioRun::LoadLua(Judge* judge) {
  if (scenario_.workload.lua.program.empty()) return nullptr;
  return &lua_.emplace(scenario_.workload, scenario_.world.nodes, judge);
}

void ScenarioRun::CheckStatedProperties(RunReport* report) {
  if (lua_.has_value()) report->conditions = lua_->conditions();
  for (const LatencyBound& bound : scenario_.latency_bounds) {
    const RequestTimes requests(*history_);
    const LatencyVerdict verdict = CheckLatencyBound(bound, requests.times, simulation_->now());
    report->conditions[verdict.condition] = verdict.has_requests;
    if (verdict.violation.empty()) continue;
    judge().Fail(kLatencyBoundName, verdict.violation + "\n  request: " +
                                        ToString(*requests.operations[verdict.request]));
  }
  if (const auto expected = ExpectationsIn(scenario_.workload.script); expected > 0) {
    report->conditions["all operations with `expect` begin before the clients stop"] =
        ExpectationsIn(operations_) == expected;
  }
}

std::vector<ScriptedOperation>* ScenarioRun::OperationLog() {
  return options_.tape || ExpectationsIn(scenario_.workload.script) > 0 ? &operations_ : nullptr;
}

// The conditions that a swarm draws are left out, because many of them are not expected to fire.
std::map<std::string, bool> ScenarioRun::Conditions(const Scenario& given, bool aborted) {
  const FaultPlan never_fired = injector_->NeverFired();
  std::map<std::string, bool> conditions;
  for (const Fault& event : given.events) {
    if (!event.when.on()) continue;
    const std::string text = ToString(event);
    const bool fired = std::ranges::none_of(
        never_fired, [&text](const Fault& fault) { return ToString(fault) == text; });
    if (fired || !(aborted || EndedEarly())) conditions[text] = fired;
  }
  return conditions;
}

Tape ScenarioRun::MakeTape() {
  Tape tape{injector_->plan(), fault_time_, calm_time_, std::move(operations_), {}};
  // A purpose without any draw is listed too, so that it stays calm in a shrunk run.
  const std::vector<Restriction> made = simulation_->decisions().made();
  std::vector<Purpose> purposes(std::begin(kStorePurposes), std::end(kStorePurposes));
  if (scenario_.level == Level::kNodes)
    purposes.insert(purposes.end(), std::begin(kNodePurposes), std::end(kNodePurposes));
  for (const Purpose& purpose : purposes) {
    const auto found = std::ranges::find(made, purpose.name(), &Restriction::purpose);
    tape.made.push_back(found != made.end() ? *found
                                            : Restriction{std::string(purpose.name()), {}});
  }
  return tape;
}

bool ScenarioRun::IsAllowedFailure() {
  const auto& failure = judge().failure();
  const auto& may_fail = scenario_.may_fail;
  return failure.has_value() &&
         std::find(may_fail.begin(), may_fail.end(), failure->oracle) != may_fail.end();
}

void ScenarioRun::FillReport(RunReport* report) {
  report->scenario = scenario_.name;
  report->seed = simulation_->seed();
  report->failure = judge().failure();
  if (IsAllowedFailure()) std::swap(report->failure, report->allowed_failure);
  if (judge().known_failure().has_value()) report->allowed_failure = judge().known_failure();
  report->trace_hash = simulation_->hash().value();
  report->events = events();
  report->ended_at = simulation_->now();
  report->nodes = scenario_.world.nodes;
  report->starts = simulation_->starts();
  report->refusals = simulation_->refusals();
  report->client_latency = SummarizeLatencies(RequestTimes(*history_).times, simulation_->now());
  report->faults = injector_->counts();
  report->network = simulation_->network().total();
  report->disks = simulation_->disk_counters();
  if (buggify_.has_value()) report->buggify = buggify_->counts();
  report->sometimes = sometimes_.counts();
  if (options_.record) report->trace_log = simulation_->hash().log();
  if (options_.tape) report->tape = MakeTape();
  if (options_.history) {
    report->history = Record(*history_, ObjectNames(scenario_.workload));
    report->history->scenario = scenario_.name;
    report->history->seed = simulation_->seed();
  }
}

}  // namespace paxosstore::sim
