#include "sim/store/run/scenario_run.h"

#include <algorithm>
#include <utility>

#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/sequential.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/store_purposes.h"

namespace paxosstore::sim {
namespace {

// The latencies of the clients in the history of a run. Blocking commands are left out, because
// they are meant to wait.
struct RequestTimes {
  // `history` must not change while this object is in use.
  explicit RequestTimes(const History& history) {
    for (uint32_t object = 0; object < history.objects(); ++object) {
      for (const Operation& operation : history.of(object)) {
        if (operation.commands.size() == 1 && operation.commands[0].WaitMs().has_value()) continue;
        operations.push_back(&operation);
        times.push_back({operation.started_at, operation.ended_at, operation.fate == Fate::kOk});
        if (operation.fate == Fate::kUnknown && operation.ended_at == Instant())
          times.back().ended.reset();
      }
    }
  }

  std::vector<RequestTime> times;
  std::vector<const Operation*> operations;  // the operation of each element of `times`
};

// Returns the choices in `made` that a scenario at `level` can restrict. A purpose without any draw
// is listed too, so that it stays calm in a shrunk run.
std::vector<Restriction> RestrictableChoices(const std::vector<Restriction>& made, Level level) {
  std::vector<Purpose> purposes(std::begin(kStorePurposes), std::end(kStorePurposes));
  if (level == Level::kNodes)
    purposes.insert(purposes.end(), std::begin(kNodePurposes), std::end(kNodePurposes));
  std::vector<Restriction> choices;
  for (const Purpose& purpose : purposes) {
    const auto found = std::ranges::find(made, purpose.name(), &Restriction::purpose);
    choices.push_back(found != made.end() ? *found : Restriction{std::string(purpose.name()), {}});
  }
  return choices;
}

bool HadDiskFault(const DiskCounters& disks) {
  return std::ranges::any_of(kDiskFaults,
                             [&](const auto& fault) { return disks.*fault.value > 0; });
}

auto ExpectationsIn(const std::vector<ScriptedOperation>& operations) {
  return std::ranges::count_if(operations, [](const auto& one) { return !one.expect.empty(); });
}

}  // namespace

WorldOptions WorldOptionsOf(const Scenario& scenario, const RunOptions& options) {
  WorldOptions world = scenario.world;
  world.objects = ObjectNames(scenario.workload);
  world.guests = options.guests;
  return world;
}

paxsim::SimSetup ScenarioRun::Setup() const {
  return {{.buggify = scenario_.buggify.value_or(Ratio{}),
           .calm_time = scenario_.calm_time,
           .grace = scenario_.grace,
           // Listed operations have fixed times, so their phases must not end early.
           .event_budget = scenario_.workload.script.empty() ? scenario_.event_budget : 0,
           .events_max = UINT64_MAX,
           .unwind = true,
           .buggify_points = BuggifyPoints()},
          {.restrictions = scenario_.only},
          options_};
}

void ScenarioRun::Attach(paxsim::Sim* sim, StoreInjector* injector, Recorder* recorder,
                         History* history) {
  sim_ = sim;
  injector_ = injector;
  history_ = history;
  sim->Clients(this);
  sim->FaultsFrom(injector, scenario_.fault_time, scenario_.events);
  sim->OnFault(faults::kCutClients, [this](const Fault& fault) { cuts_.Cut(fault, sim_->now()); });
  sim->RecordWith(recorder);
  for (const LatencyBound& bound : scenario_.latency_bounds) sim->Latency(bound);
}

RunReport ScenarioRun::Complete(const Scenario& given) {
  AddPhases();
  sim_->Then([&] { CheckAcknowledged(given); });
  sim_->Execute([this] { sim_->Run(); });
  RunReport report = MakeReport();
  AddConditions(given, &report);
  Finish();
  // Damage excuses only the failures that come after it.
  const bool has_excuse = !scenario_.storage_damage || HadDiskFault(report.disks);
  const bool is_allowed = report.failure.has_value() && has_excuse &&
                          std::ranges::count(scenario_.may_fail, report.failure->oracle) > 0;
  if (is_allowed) {
    report.oracles[report.failure->oracle].Exempt("the scenario allows its failure");
    if (!report.allowed_failure.has_value()) report.allowed_failure = report.failure;
    report.failure.reset();
  }
  if (!report.allowed_failure.has_value()) report.allowed_failure = undecided_;
  if (Trace* const trace = options_.recording; trace != nullptr) {
    trace->scenario = scenario_.name;
    trace->clients = scenario_.workload.clients;
    if (is_allowed)
      trace->failure->explanation.insert(0, "The scenario allows this oracle to fail. ");
  }
  return report;
}

void ScenarioRun::CheckAcknowledged(const Scenario& given) {
  // A swarm may draw damage that stops the cluster for good before its first answer.
  const bool may_be_silent = given.may_acknowledge_nothing || options_.may_acknowledge_nothing ||
                             (given.swarm && HasLostMajority());
  Tally& runs = judge().tally(kSomethingAcknowledged);
  if (!runs.JudgedUnless(may_be_silent, "the cluster may never serve")) return;
  if (client_counters().ok > 0) return;
  judge().Fail(kSomethingAcknowledged,
               "no operation was acknowledged, so the run has tested nothing; if that is intended, "
               "set checks { may_acknowledge_nothing: true }");
}

void ScenarioRun::CheckLinearizability() {
  constexpr size_t kSearchOperationsMax = 300;
  constexpr uint64_t kBudgetPerOperation = 500;
  const bool searches = scenario_.search_one_seed_in > 0 &&
                        SubSeed(sim_->seed(), "exact search") % scenario_.search_one_seed_in == 0;
  for (uint32_t object = 0; object < history_->objects() && !judge().failed(); ++object) {
    const std::vector<Operation>& operations = history_->of(object);
    CheckOptions options;
    options.search_budget += kBudgetPerOperation * operations.size();
    options.always_search = searches && operations.size() <= kSearchOperationsMax;
    if (operations.empty()) continue;
    const HistoryVerdict decided = DecideHistory(operations, options);
    const bool undecided = decided.verdict == Verdict::kUndecided;
    Tally& tally = judge().tally("linearizability");
    if (!tally.ExemptIf(undecided, "undecided")) tally.Judged();
    if (decided.verdict == Verdict::kLinearizable) continue;
    // If the scenario allows a violation, either verdict would do.
    if (undecided && std::ranges::count(scenario_.may_fail, "linearizability") > 0) continue;
    const std::string what = ObjectNames(scenario_.workload)[object] + ": " + decided.why;
    if (!undecided) {
      judge().Fail("linearizability", what);
    } else if (FindUnknownCommand(operations).has_value()) {
      // A script that the model does not know is a mistake in the scenario, so it fails the run.
      judge().Fail(kHistoryUndecided, what);
    } else if (!undecided_.has_value()) {
      undecided_ = Failure{kHistoryUndecided, what, sim_->moment()};
    }
  }
}

LuaClients* ScenarioRun::LoadLua(Judge* judge) {
  if (scenario_.workload.lua.program.empty()) return nullptr;
  return &lua_.emplace(scenario_.workload, scenario_.world.nodes, judge);
}

paxsim::ClientTotals ScenarioRun::Totals() {
  const ClientCounters counters = client_counters();
  paxsim::ClientTotals totals;
  totals.begun = counters.ok + counters.not_done + counters.unknown;
  totals.answered = counters.ok;
  totals.not_done = counters.not_done;
  totals.requests = RequestTimes(*history_).times;
  return totals;
}

std::string ScenarioRun::Blame(size_t request) {
  return "\n  request: " + ToString(*RequestTimes(*history_).operations[request]);
}

std::vector<ScriptedOperation>* ScenarioRun::OperationLog() {
  return options_.choices || ExpectationsIn(scenario_.workload.script) > 0 ? &operations_ : nullptr;
}

// The conditions that a swarm draws are left out, because many of them are not expected to fire.
void ScenarioRun::AddConditions(const Scenario& given, RunReport* report) {
  const FaultPlan never_fired = injector_->NeverFired();
  std::map<std::string, bool>& conditions = report->conditions;
  for (const Fault& event : given.events) {
    if (!event.when.on()) continue;
    const std::string text = ToString(event);
    const bool fired = std::ranges::none_of(
        never_fired, [&text](const Fault& fault) { return ToString(fault) == text; });
    if (fired || sim_->finished()) conditions[text] = fired;
  }
  if (!sim_->finished()) return;
  const Duration fault_time = report->plan.fault_time.value_or(scenario_.fault_time);
  conditions.merge(FaultConditions(given, fault_time, *injector_));
  if (lua_.has_value()) conditions.merge(std::map(lua_->conditions()));
  if (const auto expected = ExpectationsIn(scenario_.workload.script); expected > 0) {
    conditions["all operations with `expect` begin before the clients stop"] =
        ExpectationsIn(operations_) == expected;
  }
}

RunReport ScenarioRun::MakeReport() {
  RunReport report;
  static_cast<RunResult&>(report) = sim_->Result();
  report.scenario = scenario_.name;
  report.seed = sim_->seed();
  report.nodes = scenario_.world.nodes;
  report.starts = sim_->starts();
  report.refusals = sim_->refusals();
  report.clients = client_counters();
  report.fault_events = injector_->counts();
  report.network = sim_->network().total();
  report.disks = sim_->disk_counters();
  report.buggify = sim_->BuggifyCounts();
  report.plan = sim_->WrittenOut();
  if (options_.choices) {
    report.operations = operations_;
    report.choices = RestrictableChoices(report.choices, scenario_.level);
  }
  if (options_.history) {
    report.history = Record(*history_, ObjectNames(scenario_.workload));
    report.history->scenario = scenario_.name;
    report.history->seed = sim_->seed();
  }
  AddCounters(&report);
  DeriveCounts(&report);
  return report;
}

}  // namespace paxosstore::sim
