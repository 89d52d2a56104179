// This file drives the clients and the oracles of a run of shards through the phases of Sim::Run.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/clients/client_pool.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/oracles/budgets.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/idle.h"
#include "sim/store/oracles/probe/power_cut_probe.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/load/load_phase.h"
#include "sim/store/run/scenario_run.h"
#include "sim/store/run/trace/store_recorder.h"
#include "sim/store/shards/operator.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kConvergenceStep = Milliseconds(250);
// The number of cases of the failover phase. A run with an event budget has only one.
constexpr int kFailoverCases = 10;

// Lets each node that forwards requests to `replica` measure its answers. A forwarder probes only a
// replica that it knows to be near, and otherwise needs a long time-out to find it silent.
void ForwardWritesTo(World& world, NodeId replica) {
  constexpr int kTriedKeys = 256, kWrites = 48;
  for (const NodeId node : world.nodes()) {
    for (int i = 0; i < kTriedKeys; ++i) {
      const std::string key = "near:" + std::to_string(i);
      const Placement::Nodes order = world.placement().OrderOf(key, world.NewestOf(ShardId()));
      if (order[0] != replica || std::ranges::count(order, node) > 0) continue;
      for (int n = 0; n < kWrites; ++n) TimeCommands(world, node, {{"INCRBY", key, "1"}});
      break;
    }
  }
}

class ShardRun final : public ScenarioRun {
 public:
  ShardRun(const Scenario& scenario, uint64_t seed, const RunOptions& options)
      : ScenarioRun(scenario, options),
        world_(seed, WorldOptionsOf(scenario, options), Setup()),
        recorder_(options.recording == nullptr
                      ? nullptr
                      : std::make_unique<StoreRecorder>(&world_, options.recording)),
        probe_(&world_, scenario.probe),
        injector_(&world_, PlanFaults(scenario, seed)),
        clients_(&world_, scenario.workload, OperationLog(),
                 recorder_ == nullptr ? nullptr : recorder_->clients(), LoadLua(&world_.judge()),
                 &cuts_) {
    Attach(&world_, &injector_, recorder_.get(), &world_.history());
    if (options_.guests == nullptr) world_.oracles().Enable(Needs::kShards);
    if (options_.hear || recorder_ != nullptr || injector_.listens()) {
      world_.oracles().set_tap([this](const sim::Report& heard) {
        if (recorder_ != nullptr) recorder_->Hear(heard);
        injector_.Hear(heard);
        if (options_.hear) options_.hear(world_.now(), heard);
      });
    }
  }

 private:
  void Start() override {
    world_.set_buggify(world_.Sim::buggify());
    clients_.Begin();
  }
  Duration BeginGrace(Duration grace) override;
  void Pause(Instant end) override {
    clients_.PauseUntil(end);
    world_.RunTo(end);
  }
  void ExpectAnswers() override;
  bool HasAnswers(uint32_t count) override { return clients_.AllProgressed(count); }
  void CheckProgress() override;
  void Stop() override;
  void AddPhases() override;
  ClientCounters client_counters() override { return clients_.counters(); }
  void AddCounters(RunReport* report) override;
  bool HasLostMajority() override { return !world_.majority_undamaged(); }
  void Finish() override;

  // Returns how often the members have changed, summed over all shards.
  uint64_t MemberChanges();
  void Converge();
  void CheckHistory();
  void CheckBudgets();
  void EndPhases();

  World world_;
  const std::unique_ptr<StoreRecorder> recorder_;  // null unless the run is recorded
  PowerCutProbe probe_;
  StoreInjector injector_;
  ClientPool clients_;
  // The number of messages that had been sent when the faults and the buggify points were stopped.
  std::optional<uint64_t> messages_at_healing_;
  std::optional<uint64_t> round_at_healing_;  // the highest round of any ballot at that time
  ClientCounters before_calm_;                // the counters at the start of the calm phase
  bool expects_answers_ = false;
  bool has_converged_ = false;
};

Duration ShardRun::BeginGrace(Duration grace) {
  cuts_.Heal();
  messages_at_healing_ = world_.network().total().sent;
  round_at_healing_ = HighestRound(world_.oracles().ledger());
  // A link is down until its connection has been made again, which may outlast a short grace
  // period.
  Duration length = grace;
  for (const NodeId node : world_.nodes()) {
    const Instant connected = world_.network().ConnectedFrom(node);
    if (connected > world_.now())
      length = std::max(length, connected - world_.now() + std::min(grace, Milliseconds(250)));
  }
  return length;
}

void ShardRun::ExpectAnswers() {
  // If too few disks are undamaged, the store only promises not to be wrong. The final reads
  // then judge the keys that have survived.
  expects_answers_ = world_.majority_undamaged();
  if (expects_answers_) clients_.ExpectAnswers();
  before_calm_ = clients_.counters();
  clients_.ResetProgress();
}

void ShardRun::CheckProgress() {
  const ClientCounters& after = clients_.counters();
  const uint64_t answered = after.ok - before_calm_.ok,
                 refused = after.not_done - before_calm_.not_done;
  paxsim::Tally& tally = judge().tally(resp::kClientsProgressName);
  if (!expects_answers_) return tally.Exempt(kMajorityDamaged, answered + refused);
  tally.Judged(answered + refused);
  if (refused > 0 && answered == 0) {
    judge().Fail(resp::kClientsProgressName, "every operation is refused, although " +
                                                 WhoCouldVote(world_.Abilities(world_.nodes())));
  }
}

void ShardRun::Stop() {
  clients_.Stop();
  if (HasSlowRepair(world_.options())) {
    // The oracle "entries spread by themselves" judges the last writes before reads repair them.
    world_.RunFor(SpreadBoundOf(world_.options()) + ObservedReplica::kTickEvery);
    ReadAllKeys(world_, scenario_.workload, /*at_every_replica=*/true);
  }
  Converge();
  has_converged_ = true;
  if (MemberChanges() > 0)
    Judges(judge().tally(kChangesEndName), HasLostMajority() ? kMajorityDamaged : nullptr);
}

uint64_t ShardRun::MemberChanges() {
  uint64_t changes = 0;
  for (const ShardId shard : world_.shards()) changes += world_.ConfigurationOf(shard).value();
  return changes;
}

void ShardRun::Converge() {
  std::optional<std::string> difference;
  const char* oracle = kConvergenceName;
  const Duration limit =
      std::max(scenario_.convergence_max, BackgroundTimesOf(world_).Convergence());
  for (Duration waited; waited <= limit; waited = waited + kConvergenceStep) {
    const uint64_t changes = MemberChanges();
    world_.RunFor(kConvergenceStep);
    // The operator may have many changes queued, and each of them gets the whole time.
    if (MemberChanges() > changes) waited = {};
    if (!clients_.idle()) {
      difference = "an operation has not ended";
      continue;
    }
    oracle = kChangesEndName;
    difference = injector_.FindUnfinishedChange();
    if (difference.has_value()) continue;
    oracle = kConvergenceName;
    difference = world_.FindDivergence(&judge().tally(kConvergenceName));
    if (!difference.has_value()) {
      oracle = "all requests end";
      difference = world_.FindOpenRequest();
    }
    if (!difference.has_value()) return;
  }
  world_.Abort(oracle, *difference);
}

void ShardRun::CheckHistory() {
  world_.oracles().OnEnd();
  const RequestLog& requests = world_.requests();
  requests.AddHints(&world_.history());
  if (options_.guests == nullptr) requests.AddTimes(&world_.history());
  CheckLinearizability();
}

// Some buggify points repeat messages or retry at once, so the messages and rounds that they may
// have caused do not count.
void ShardRun::CheckBudgets() {
  const WorldOptions& options = world_.options();
  Spent spent;
  spent.operations = clients_.counters().attempts;
  spent.objects = world_.oracles().ledger().objects().size();
  spent.starts = world_.starts();
  spent.shards = uint64_t{options.nodes} * world_.placement().shards();
  spent.nodes = options.nodes;
  spent.changes = MemberChanges();
  spent.backoff = options.shard->backoff;
  spent.time = world_.now() - Instant();
  const uint64_t sent = world_.network().total().sent;
  using enum RareChoice;
  const bool has_hurried = MadeRareChoice(
      world_, Instant(), {kNoBackoff, kCompeteAtOnce, kResendAtOnce, kOwnerSuspectedEarly});
  const bool has_repeated =
      has_hurried || MadeRareChoice(world_, Instant(),
                                    {kAntiEntropyAtOnce, kHurryForOne, kTinyPieces,
                                     kNoEntriesToGive, kRefuseEarly});
  spent.messages = sent - (has_repeated ? messages_at_healing_.value_or(sent) : 0);
  judge().tally(kBudgetsName).Judged(spent.messages);
  if (has_repeated) judge().tally(kBudgetsName).Exempt(kRareChoiceMade, sent - spent.messages);
  const uint64_t rounds = HighestRound(world_.oracles().ledger());
  const uint64_t hurried = has_hurried ? std::min(rounds, round_at_healing_.value_or(rounds)) : 0;
  spent.highest_round = rounds - hurried;
  paxsim::Tally& ballots = judge().tally(std::string(kBudgetsName) + ": ballots");
  // The intervals before and after the healing are one case each.
  ballots.JudgedUnless(has_hurried, kRareChoiceMade);
  if (round_at_healing_.has_value()) ballots.Judged();
  spent.resident_beyond = world_.resident_beyond();
  const std::optional<std::string> over = OverBudget(spent);
  if (over.has_value()) judge().Fail(kBudgetsName, *over);
}

void ShardRun::EndPhases() {
  const Exemption obstacle = FindObstacleToEndPhases(world_);
  const auto can_run = [&](const char* oracle) {
    if (obstacle != nullptr) judge().tally(oracle).Exempt(obstacle);
    return obstacle == nullptr;
  };
  // The bounds of these phases leave no time for lost messages.
  if (LinkOptions links = world_.options().link; std::exchange(links.loss, {}).numerator != 0)
    world_.SetAllLinks(links);
  if (scenario_.idle) {
    Judges(judge().tally(kBackgroundWorkEndsName), obstacle);
    if (Judges(judge().tally(kIdleName), obstacle)) RunIdlePhase(world_);
    if (scenario_.repair.damage != RepairSpec::Damage::kNone && can_run(kRepairEndsName)) {
      RunRepairPhase(world_, injector_, scenario_.repair);
      Converge();
    }
  }
  if (HasIdealTiming(world_.options()) && can_run(kShortPathsName)) {
    RunPathsPhase(world_, NodeId());
    if (world_.nodes().size() == 3 && scenario_.idle) RunThrottlePhase(world_, injector_);
    // Node 3 is the absent one, because it owns no first entries once it has lost its disk.
    ForwardWritesTo(world_, NodeId(3));
    injector_.Inject({.at = world_.now(), .kind = faults::kPause, .node = NodeId(3)});
    RunPathsPhase(world_, NodeId(3));
    injector_.Inject({.at = world_.now(), .kind = faults::kResume, .node = NodeId(3)});
    Converge();
    RunInterruptionPhase(world_, injector_);
    Converge();
  }
  // The restarts of this phase would hide what the earlier ones look for.
  if (scenario_.failover && SuitsFailoverPhase(world_.options()) && can_run(kFailoverName)) {
    RunFailoverPhase(world_, injector_, scenario_.event_budget > 0 ? 1 : kFailoverCases);
    Converge();
    if (scenario_.workload.use.long_waits.numerator > 0) {
      RunWaitersPhase(world_, injector_);
      Converge();
    }
  }
  if (scenario_.load.on() && can_run(kNoStarvationName)) {
    RunLoadPhase(world_, injector_, scenario_.load);
    Converge();
  }
}

void ShardRun::AddPhases() {
  world_.Then([this] {
    if (scenario_.workload.final_reads)
      ReadAllKeys(world_, scenario_.workload, /*at_every_replica=*/false);
  });
  world_.ThenCheck([this] { CheckHistory(); });
  world_.ThenCheck([this] { CheckBudgets(); });
  world_.Then([this] { EndPhases(); });
  world_.ThenCheck([this] {
    if (has_converged_) probe_.Finish();
  });
}

void ShardRun::AddCounters(RunReport* report) {
  for (const NodeId node : world_.nodes()) report->damaged_nodes += world_.undamaged(node) ? 0 : 1;
  report->entries_chosen = world_.oracles().ledger().EntriesChosen();
  report->probed_images = probe_.images();
  const LatenciesByFault& latencies = world_.latencies();
  for (size_t i = 0; i < latencies.size(); ++i) {
    if (latencies[i] != Latencies()) report->latencies.emplace(kNodeFaultNames[i], latencies[i]);
  }
  report->shards = world_.stats();
}

void ShardRun::Finish() {
  if (recorder_ != nullptr) recorder_->Finish();
  if (options_.at_end) options_.at_end(world_);
}

}  // namespace

std::unique_ptr<ScenarioRun> MakeShardRun(const Scenario& scenario, uint64_t seed,
                                          const RunOptions& options) {
  return std::make_unique<ShardRun>(scenario, seed, options);
}

}  // namespace paxosstore::sim
