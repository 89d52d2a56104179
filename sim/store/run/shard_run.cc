// The phases and final checks of a run at the level of shards.
#include <algorithm>
#include <memory>
#include <utility>

#include "sim/store/clients/workload/client_pool.h"
#include "sim/store/clients/workload/final_reads.h"
#include "sim/store/oracles/budgets.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/monitors.h"
#include "sim/store/oracles/probe/power_cut_probe.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/scenario_run.h"
#include "sim/store/run/trace/store_recorder.h"
#include "sim/store/shards/operator.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kConvergenceStep = Milliseconds(250);

class ShardRun final : public ScenarioRun {
 public:
  ShardRun(const Scenario& scenario, uint64_t seed, const RunOptions& options)
      : ScenarioRun(scenario, seed, options),
        world_(seed, WorldOptionsOf(scenario, options)),
        recorder_(options.recording == nullptr
                      ? nullptr
                      : std::make_unique<StoreRecorder>(&world_, options.recording)),
        probe_(&world_, scenario.probe),
        injector_(&world_, PlanFaults(scenario, seed)),
        clients_(&world_, scenario.workload, OperationLog(),
                 recorder_ == nullptr ? nullptr : recorder_->clients(), LoadLua(&world_.judge()),
                 &cuts_) {
    Attach(&world_, &injector_, &world_.history());
    if (recorder_ != nullptr) injector_.set_observer(recorder_->faults());
    if (options_.hear || recorder_ != nullptr || injector_.listens()) {
      world_.watch().set_tap([this](const sim::Report& heard) {
        if (recorder_ != nullptr) recorder_->Hear(heard);
        injector_.Hear(heard);
        if (options_.hear) options_.hear(world_.now(), heard);
      });
    }
    if (buggify_.has_value()) world_.no_gap().SetRareChoicesUntil(Health::kForEver);
  }
  ~ShardRun() override { buggify_.reset(); }

 private:
  void Execute() override;
  void AddCounters(RunReport* report) override;
  bool HasLostMajority() override { return !world_.majority_undamaged(); }
  void Finish() override;

  bool GracePeriod();
  bool CalmPhase();
  // Returns how often the members have changed, summed over all shards.
  uint64_t MemberChanges();
  bool Converge();
  void CheckHistory();
  void CheckBudgets();
  void EndPhases();

  World world_;
  const std::unique_ptr<StoreRecorder> recorder_;  // null unless the run is recorded
  const std::vector<std::unique_ptr<Monitor>> monitors_ = AttachMonitors(&world_);
  PowerCutProbe probe_;
  StoreInjector injector_;
  ClientPool clients_;
  // The number of messages that had been sent when the faults and the buggify points were stopped.
  std::optional<uint64_t> messages_at_healing_;
};

bool ShardRun::GracePeriod() {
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

bool ShardRun::CalmPhase() {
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

uint64_t ShardRun::MemberChanges() {
  uint64_t changes = 0;
  for (const ShardId shard : world_.shards()) changes += world_.ConfigurationOf(shard).value();
  return changes;
}

bool ShardRun::Converge() {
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
    oracle = kChangesEndName;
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

void ShardRun::CheckHistory() {
  world_.watch().exactly_once().CheckAll();
  const RequestLog& requests = world_.command_watch().requests;
  requests.AddHints(&world_.history());
  if (options_.guests == nullptr) requests.AddTimes(&world_.history());
  CheckLinearizability();
}

// Buggify points may repeat any message and retry at once, so the messages and rounds that they may
// have caused do not count.
void ShardRun::CheckBudgets() {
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

void ShardRun::EndPhases() {
  const auto pass = [this](Duration length) { return Pass(length); };
  if (!IsFitForEndPhases(world_)) return;
  if (scenario_.failover && !(RunFailoverPhase(world_, injector_, pass) && Converge())) return;
  if (!scenario_.idle || !RunIdlePhase(world_, pass)) return;
  if (scenario_.repair.damage == RepairSpec::Damage::kNone) return;
  if (RunRepairPhase(world_, injector_, scenario_.repair, pass)) Converge();
}

void ShardRun::Execute() {
  world_.StartAll();
  clients_.Begin();
  const bool converged = PassFaults() && GracePeriod() && CalmPhase() && Converge();
  if (converged && scenario_.workload.final_reads && world_.majority_undamaged()) {
    ReadAllKeys(&world_, scenario_.workload);
  }
  if (!judge().failed()) CheckHistory();
  if (!judge().failed()) CheckBudgets();
  if (converged && !judge().failed()) EndPhases();
  if (converged) probe_.Finish();
}

void ShardRun::AddCounters(RunReport* report) {
  for (const NodeId node : world_.nodes()) report->damaged_nodes += world_.undamaged(node) ? 0 : 1;
  report->entries_chosen = world_.watch().ledger().EntriesChosen();
  report->probed_images = probe_.images();
  report->latencies = world_.no_gap().latencies();
  report->clients = clients_.counters();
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
