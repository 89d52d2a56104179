#include "sim/store/run/run.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/kernel/buggify.h"
#include "sim/kernel/check_guard.h"
#include "sim/store/faults/store_injector.h"
#include "sim/store/history/linearizability.h"
#include "sim/store/monitors/monitors.h"
#include "sim/store/oracles/budgets.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/probe/power_cut_probe.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/event_budget.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/store_purposes.h"
#include "sim/store/trace/store_recorder.h"
#include "sim/store/workload/client_pool.h"
#include "sim/store/workload/final_reads.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kConvergenceStep = Milliseconds(250);
constexpr size_t kSearchOperationsMax = 300;

WorldOptions MakeWorldOptions(const Scenario& scenario, const RunOptions& options) {
  WorldOptions world = scenario.world;
  world.objects = ObjectNames(scenario.workload);
  world.record = options.record;
  world.guests = options.guests;
  return world;
}

class Run {
 public:
  Run(const Scenario& scenario, uint64_t seed, const RunOptions& options)
      : scenario_(scenario),
        options_(options),
        budget_(scenario, seed),
        world_(seed, MakeWorldOptions(scenario, options)),
        recorder_(options.recording == nullptr
                      ? nullptr
                      : std::make_unique<StoreRecorder>(&world_, options.recording)),
        probe_(&world_, scenario.probe),
        injector_(&world_, PlanFaults(scenario, seed)),
        clients_(&world_, scenario.workload, options.tape ? &operations_ : nullptr,
                 recorder_ == nullptr ? nullptr : recorder_->clients()) {
    judge().ContinuePast(options_.continue_past);
    if (options_.trace) world_.set_trace(options_.trace);
    if (options_.tape) world_.decisions().Record();
    if (recorder_ != nullptr) injector_.set_observer(recorder_->faults());
    if (options_.hear || recorder_ != nullptr || injector_.listens()) {
      world_.watch().set_tap([this](const sim::Report& heard) {
        if (recorder_ != nullptr) recorder_->Hear(heard);
        injector_.Hear(heard);
        if (options_.hear) options_.hear(world_.now(), heard);
      });
    }
    for (const Restriction& only : scenario.only) world_.decisions().Restrict(only);
    const Ratio active = scenario.buggify.value_or(Ratio{});
    if (active.numerator > 0)
      buggify_.emplace(seed, active, &world_.decisions(), &world_.queue(), BuggifyPoints());
    if (buggify_.has_value()) world_.no_gap().SetRareChoicesUntil(Health::kForEver);
  }

  void Execute();
  // Fails the run if no operation was acknowledged. `given` is the scenario before DrawSwarm.
  void CheckAcknowledged(const Scenario& given);
  // `aborted` is true if a failed CHECK has ended the run.
  std::map<std::string, bool> Conditions(const Scenario& given, bool aborted);
  RunReport Report();
  void Finish();
  Judge& judge() { return world_.judge(); }
  std::string NameOf(ActorId actor) { return world_.queue().NameOf(actor); }

 private:
  // Advances the simulation by `length`. Returns false if the run is over, because it has failed or
  // reached RunOptions::until.
  bool Pass(Duration length);
  // Like Pass, but returns early once `done` is true, if the run has an event budget.
  bool PassUntil(Duration length, absl::FunctionRef<bool()> done);
  uint64_t events() { return world_.queue().dispatched(); }
  bool FaultPhase();
  bool GracePeriod();
  bool CalmPhase();
  // Returns how often the members have changed, summed over all shards.
  uint64_t MemberChanges();
  bool Converge();
  bool EndedEarly() {
    return judge().failed() || (options_.until && world_.now() >= *options_.until);
  }
  void CheckHistory();
  void CheckBudgets();
  void EndPhases();
  // Returns true if the run has failed in an oracle that Scenario::may_fail lists.
  bool IsAllowedFailure();
  Tape MakeTape();

  const Scenario& scenario_;
  const RunOptions& options_;
  SometimesCounter sometimes_;
  const EventBudget budget_;
  Duration fault_time_ = scenario_.fault_time;  // The budget may shorten these two phases.
  Duration calm_time_ = scenario_.calm_time;
  World world_;
  const std::unique_ptr<StoreRecorder> recorder_;  // null unless the run is recorded
  const std::vector<std::unique_ptr<Monitor>> monitors_ = AttachMonitors(&world_);
  PowerCutProbe probe_;
  StoreInjector injector_;
  std::vector<ScriptedOperation> operations_;  // filled only if RunOptions::tape is set
  ClientPool clients_;
  std::optional<Buggify> buggify_;
  // The number of messages that had been sent when the faults and the buggify points were stopped.
  std::optional<uint64_t> messages_at_healing_;
};

bool Run::Pass(Duration length) {
  const Instant end = world_.now() + length;
  if (!options_.until.has_value() || *options_.until >= end) return world_.RunTo(end);
  world_.RunTo(*options_.until);
  return false;
}

bool Run::PassUntil(Duration length, absl::FunctionRef<bool()> done) {
  if (!budget_.applies()) return Pass(length);
  for (const Instant end = world_.now() + length; world_.now() < end && !done();) {
    if (!Pass(std::min(EventBudget::kCheckEvery, end - world_.now()))) return false;
  }
  return true;
}

bool Run::FaultPhase() {
  world_.StartAll();
  clients_.Begin();
  if (!PassUntil(fault_time_, [&] { return budget_.EndsFaults(world_.now(), events()); })) {
    return false;
  }
  fault_time_ = world_.now() - Instant();
  return true;
}

bool Run::GracePeriod() {
  injector_.Heal();
  if (buggify_.has_value()) {
    buggify_->Stop();
    world_.no_gap().SetRareChoicesUntil(world_.now());
  }
  messages_at_healing_ = world_.network().total().sent;
  Instant end = world_.now() + scenario_.grace;
  // A link is down until its connection has been made again, which may outlast a short grace
  // period.
  for (const NodeId node : world_.nodes()) {
    const Instant connected = world_.network().ConnectedFrom(node);
    if (connected > world_.now())
      end = std::max(end, connected + std::min(scenario_.grace, Milliseconds(250)));
  }
  const uint64_t before = events();
  if (!PassUntil(end - world_.now(), [&] { return budget_.PausesClients(events() - before); })) {
    return false;
  }
  clients_.PauseUntil(end);
  return Pass(end - world_.now());
}

bool Run::CalmPhase() {
  // If too few disks are undamaged, the store only promises not to be wrong.
  const bool must_progress = world_.majority_undamaged();
  if (must_progress) clients_.ExpectAnswers();
  const ClientCounters before = clients_.counters();
  const Instant begin = world_.now();
  clients_.ResetProgress();
  if (!PassUntil(calm_time_,
                 [&] { return clients_.AllProgressed(EventBudget::kCalmOperations); })) {
    return false;
  }
  calm_time_ = world_.now() - begin;
  const ClientCounters& after = clients_.counters();
  if (must_progress && after.not_done > before.not_done && after.ok == before.ok) {
    judge().Fail("progress after healing",
                 "every operation is refused, although " + WhoCouldVote(world_.Abilities()));
  }
  return !judge().failed();
}

uint64_t Run::MemberChanges() {
  uint64_t changes = 0;
  for (const ShardId shard : world_.shards()) changes += world_.ConfigurationOf(shard).value();
  return changes;
}

bool Run::Converge() {
  clients_.Stop();
  std::optional<std::string> difference;
  const char* oracle = kConvergenceName;
  const Duration limit =
      std::max(scenario_.convergence_max, BackgroundTimesOf(world_).Convergence());
  for (Duration waited; waited <= limit; waited = waited + kConvergenceStep) {
    const uint64_t changes = MemberChanges();
    if (!Pass(kConvergenceStep)) return false;
    // The operator may have many changes queued, and each of them gets the whole time.
    if (MemberChanges() > changes) waited = {};
    if (!clients_.idle()) {
      difference = "an operation has not ended";
      continue;
    }
    oracle = Operator::kName;
    difference = injector_.FindUnfinishedChange();
    if (difference.has_value()) continue;
    oracle = kConvergenceName;
    difference = world_.FindDivergence();
    if (!difference.has_value()) {
      oracle = RequestsEnd::kName;
      difference = world_.FindOpenRequest();
    }
    if (!difference.has_value()) return true;
  }
  judge().Fail(oracle, *difference);
  return false;
}

void Run::CheckHistory() {
  world_.watch().exactly_once().CheckAll();
  const RequestLog& requests = world_.command_watch().requests;
  requests.AddHints(&world_.history());
  if (options_.guests == nullptr) requests.AddTimes(&world_.history());
  CheckOptions options;
  options.always_search =
      scenario_.search_one_seed_in > 0 &&
      SubSeed(world_.seed(), "exact search") % scenario_.search_one_seed_in == 0;
  for (uint32_t object = 0; object < world_.history().objects(); ++object) {
    const std::vector<Operation>& operations = world_.history().of(object);
    CheckOptions here = options;
    here.always_search = options.always_search && operations.size() <= kSearchOperationsMax;
    const std::optional<std::string> violation = sim::FindViolation(operations, here);
    if (violation.has_value()) {
      judge().Fail("linearizability", world_.options().objects[object] + ": " + *violation);
    }
  }
}

// Buggify points may repeat any message and retry at once, so the messages and rounds that they may
// have caused do not count.
void Run::CheckBudgets() {
  const WorldOptions& options = world_.options();
  Spent spent;
  spent.operations = clients_.counters().attempts;
  spent.objects = world_.watch().ledger().objects().size();
  spent.starts = world_.starts();
  spent.shards = uint64_t{options.nodes} * world_.placement().shards();
  spent.nodes = options.nodes;
  spent.changes = MemberChanges();
  spent.backoff = options.shard.backoff;
  spent.time = world_.now() - Instant();
  const uint64_t sent = world_.network().total().sent;
  spent.messages = sent - (buggify_.has_value() ? messages_at_healing_.value_or(sent) : 0);
  if (!buggify_.has_value()) spent.highest_round = HighestRound(world_.watch().ledger());
  spent.resident_beyond = world_.resident_beyond();
  const std::optional<std::string> over = OverBudget(spent);
  if (over.has_value()) judge().Fail(kBudgetsName, *over);
}

void Run::EndPhases() {
  const auto pass = [this](Duration length) { return Pass(length); };
  if (!IsFitForEndPhases(world_)) return;
  if (scenario_.failover && !(RunFailoverPhase(world_, injector_, pass) && Converge())) return;
  if (!scenario_.idle || !RunIdlePhase(world_, pass)) return;
  if (scenario_.repair.damage == RepairSpec::Damage::kNone) return;
  if (RunRepairPhase(world_, injector_, scenario_.repair, pass)) Converge();
}

void Run::Execute() {
  const bool converged = FaultPhase() && GracePeriod() && CalmPhase() && Converge();
  if (converged && scenario_.workload.final_reads && world_.majority_undamaged()) {
    ReadAllKeys(&world_, scenario_.workload);
  }
  if (!judge().failed()) CheckHistory();
  CheckLatency(scenario_.latency, world_.history(), &judge());
  if (!judge().failed()) CheckBudgets();
  if (converged && !judge().failed()) EndPhases();
  if (converged) probe_.Finish();
}

void Run::CheckAcknowledged(const Scenario& given) {
  if (given.may_acknowledge_nothing || EndedEarly() || clients_.counters().ok > 0) return;
  // A swarm may draw damage that stops the cluster for good before its first answer.
  if (given.swarm && !world_.majority_undamaged()) return;
  judge().Fail(kSomethingAcknowledged,
               "no operation was acknowledged, so the run has tested nothing; if that is intended, "
               "set checks { may_acknowledge_nothing: true }");
}

// The conditions that a swarm draws are left out, because many of them are not expected to fire.
std::map<std::string, bool> Run::Conditions(const Scenario& given, bool aborted) {
  const FaultPlan never_fired = injector_.NeverFired();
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

// Completes the recording, and calls RunOptions::at_end.
void Run::Finish() {
  if (recorder_ != nullptr) {
    recorder_->Finish();
    options_.recording->scenario = scenario_.name;
    options_.recording->clients = scenario_.workload.clients;
    if (auto& failure = options_.recording->failure; failure.has_value() && IsAllowedFailure()) {
      failure->explanation.insert(0, "The scenario allows this oracle to fail. ");
    }
  }
  if (options_.at_end) options_.at_end(world_);
}

Tape Run::MakeTape() {
  Tape tape{injector_.plan(), fault_time_, calm_time_, std::move(operations_), {}};
  // A purpose without any draw is listed too, so that it stays calm in a shrunk run.
  const std::vector<Restriction> made = world_.decisions().made();
  for (const Purpose& purpose : kStorePurposes) {
    const auto found = std::ranges::find(made, purpose.name(), &Restriction::purpose);
    tape.made.push_back(found != made.end() ? *found
                                            : Restriction{std::string(purpose.name()), {}});
  }
  return tape;
}

bool Run::IsAllowedFailure() {
  const auto& failure = judge().failure();
  const auto& may_fail = scenario_.may_fail;
  return failure.has_value() &&
         std::find(may_fail.begin(), may_fail.end(), failure->oracle) != may_fail.end();
}

RunReport Run::Report() {
  RunReport report;
  report.scenario = scenario_.name;
  report.seed = world_.seed();
  report.failure = judge().failure();
  if (IsAllowedFailure()) std::swap(report.failure, report.allowed_failure);
  if (judge().known_failure().has_value()) report.allowed_failure = judge().known_failure();
  report.trace_hash = world_.hash().value();
  report.events = world_.queue().dispatched();
  report.ended_at = world_.now();
  report.nodes = world_.options().nodes;
  report.starts = world_.starts();
  report.refusals = world_.refusals();
  for (const NodeId node : world_.nodes()) report.damaged_nodes += world_.undamaged(node) ? 0 : 1;
  report.entries_chosen = world_.watch().ledger().EntriesChosen();
  report.probed_images = probe_.images();
  report.latencies = world_.no_gap().latencies();
  report.clients = clients_.counters();
  report.faults = injector_.counts();
  report.network = world_.network().total();
  report.disks = world_.disk_counters();
  report.shards = world_.stats();
  if (buggify_.has_value()) report.buggify = buggify_->counts();
  report.sometimes = sometimes_.counts();
  if (options_.record) report.trace_log = world_.hash().log();
  if (options_.tape) report.tape = MakeTape();
  if (options_.history) {
    report.history = Record(world_.history(), world_.options().objects);
    report.history->scenario = scenario_.name;
    report.history->seed = world_.seed();
  }
  return report;
}

}  // namespace

RunReport RunScenario(const Scenario& scenario, uint64_t seed, const RunOptions& options) {
  const Scenario drawn = DrawSwarm(scenario, seed);
  const CheckGuard guard;
  Run run(drawn, seed, options);
  bool aborted = false;
  try {
    run.Execute();
  } catch (const CheckFailed& failed) {
    run.judge().Fail("check", failed.message);
    aborted = true;
  }
  if (!aborted) run.CheckAcknowledged(scenario);
  RunReport report = run.Report();
  report.conditions = run.Conditions(scenario, aborted);
  run.Finish();
  return report;
}

Scenario WrittenOut(const Scenario& scenario, const RunReport& report) {
  Scenario written = DrawSwarm(scenario, report.seed);
  written.campaign_weight = 0;
  written.faults = {};
  written.fault_time = report.tape->fault_time;
  written.calm_time = report.tape->calm_time;
  written.event_budget = 0;
  written.events = report.tape->plan;
  std::erase_if(written.events,
                [&](const Fault& event) { return event.at > Instant() + written.fault_time; });
  written.workload.script = report.tape->operations;
  return written;
}

std::string ActorName(const Scenario& scenario, uint64_t seed, ActorId actor) {
  const Scenario drawn = DrawSwarm(scenario, seed);
  const RunOptions options;
  return Run(drawn, seed, options).NameOf(actor);
}

}  // namespace paxosstore::sim
