// This file drives the clients and the operator of whole nodes through the phases of Sim::Run.
#include <paxsim/recorder.h>
#include <paxsim/sim_network.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/clients/resp_clients.h"
#include "sim/store/library.h"
#include "sim/store/nodes/mistakes/bootstrap_ids.h"
#include "sim/store/nodes/mistakes/spare_node.h"
#include "sim/store/nodes/node_cluster.h"
#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/procedures.h"
#include "sim/store/nodes/operator/scrapes.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/fault_plan.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/scenario_run.h"
#include "sim/store/run/thresholds.h"
#include "sim/store/run/trace/failure_recorder.h"
#include "sim/store/run/trace/operation_recorder.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {
namespace {

// Records a run with whole nodes in a Trace: TCP segments, the lines that nodes log, and the
// operations of clients. A recorded run has the same trace hash as one that is not recorded.
class NodeRecorder final : public Recorder {
 public:
  // Starts recording `cluster` into `trace`, which must be empty. Both must outlive the recorder.
  NodeRecorder(NodeCluster* cluster, Trace* trace);

  ClientObserver* clients() { return &operations_; }
  // Completes the trace with the run's end time and its failure, if any.
  void Finish();

 private:
  void Describe(const Frame& frame, TracedMessage* traced) override;

  TraceBook book_;
  OperationRecorder operations_{&book_};
  FailureRecorder failure_{&book_, &operations_};
};

NodeRecorder::NodeRecorder(NodeCluster* cluster, Trace* trace)
    : Recorder(cluster, trace),
      book_(cluster, this, &cluster->history(), cluster->world(), trace) {}

void NodeRecorder::Describe(const Frame& frame, TracedMessage* traced) {
  const auto& segment = static_cast<const DescribedPayload&>(*frame);
  traced->text = segment.text();
  traced->family = segment.family();
  traced->background = true;  // The decisions of the nodes say what these bytes mean.
}

void NodeRecorder::Finish() {
  RecordEnd();
  if (const auto& failure = book_.judge().failure()) failure_.Finish(*failure);
}

constexpr char kProgressName[] = "progress after healing";
// A new cluster counts as free of faults this long after its nodes have become ready.
constexpr Duration kFoundingEndsAfter = Milliseconds(300);
// Each step of a procedure has a limit of its own. This one ends a procedure that never stops.
constexpr Duration kProceduresMax = Seconds(600);
constexpr int kSlowRepairStepsMax = 16;
constexpr Duration kPollEvery = Milliseconds(10);

NodePrograms& InstalledPrograms() {
  static NodePrograms& programs = *new NodePrograms;
  return programs;
}

class NodeRun final : public ScenarioRun {
 public:
  NodeRun(const Scenario& scenario, uint64_t seed, const RunOptions& options);
  ~NodeRun() override;

 private:
  void Start() override;
  Duration BeginGrace(Duration grace) override {
    cuts_.Heal();
    return grace;
  }
  bool HasRecovered() override { return !desk_.Unfinished().has_value(); }
  void Pause(Instant end) override;
  void ExpectAnswers() override;
  bool HasAnswers(uint32_t count) override {
    return clients_->counters().ok >= answered_before_calm_ + count * scenario_.workload.clients;
  }
  void Stop() override;
  void AddPhases() override;
  ClientCounters client_counters() override {
    return clients_ == nullptr ? ClientCounters() : clients_->counters();
  }
  void AddCounters(RunReport* report) override {
    report->completed = cluster_.status().completed();
  }
  void Finish() override {
    if (recorder_ != nullptr) recorder_->Finish();
  }

  // The main function of the clients' machine.
  int RunClients(System& system);
  void SendSignal(NodeId node, RespClients::Signal signal);
  // Waits until the initial members serve, and then declares the cluster free of faults.
  void AwaitFounding();
  // Runs until `pending` returns nullopt. If that takes longer than `limit`, fails the run with the
  // text that `pending` returns.
  void Await(Duration limit, absl::FunctionRef<std::optional<std::string>()> pending);
  void AwaitProcedures();
  void AwaitClients() { AwaitClients(scenario_.convergence_max); }
  void AwaitClients(Duration limit);
  void ReadAllKeys();
  void AwaitHealth();
  void Converge();

  NodeCluster cluster_;
  const std::unique_ptr<NodeRecorder> recorder_;  // null unless the run is recorded
  OperatorDesk desk_{&cluster_};
  Procedures procedures_{&desk_};
  StoreInjector injector_;
  Computer& client_machine_ = cluster_.AddComputer("clients");
  std::vector<ActorId> client_actors_;
  // The clients, which the process on `client_machine_` owns. This is null until that process
  // starts.
  RespClients* clients_ = nullptr;
  uint64_t answered_before_calm_ = 0;
};

NodeRun::NodeRun(const Scenario& scenario, uint64_t seed, const RunOptions& options)
    : ScenarioRun(scenario, options),
      cluster_(seed, WorldOptionsOf(scenario, options), scenario.node, InstalledPrograms(),
               Setup()),
      recorder_(options.recording == nullptr
                    ? nullptr
                    : std::make_unique<NodeRecorder>(&cluster_, options.recording)),
      injector_(&desk_, &procedures_, PlanFaults(scenario, seed)) {
  Attach(&cluster_, &injector_, recorder_.get(), &cluster_.history());
  for (uint32_t client = 1; client <= scenario.workload.clients; ++client)
    client_actors_.push_back(cluster_.queue().AddActor("c" + std::to_string(client)));
  client_machine_.set_command(
      {"clients", [this](System& system, const auto&) { return RunClients(system); }});
}

// The processes refer to members of this object, so they have to end first.
NodeRun::~NodeRun() {
  cluster_.set_trace(nullptr);
  cluster_.set_node_observer(nullptr);
  cluster_.KillProcess(client_machine_.id());
}

int NodeRun::RunClients(System& system) {
  const std::unique_ptr<TlsContext> tls = NewClientTls(system);
  const std::unique_ptr<EventLoop> loop = system.NewLoop();
  RespClients::Context context{loop.get(),
                               &cluster_.status(),
                               &scenario_.workload,
                               &cluster_.decisions(),
                               client_actors_,
                               &cluster_.history(),
                               &judge()};
  context.tape = OperationLog();
  context.lua = LoadLua(&judge());
  context.cuts = &cuts_;
  context.signal = std::bind_front(&NodeRun::SendSignal, this);
  context.count_log_lines = [this](std::string_view text) {
    int64_t count = 0;
    for (const NodeId node : cluster_.nodes()) {
      for (const std::string& line : cluster_.LogOf(node)) count += line.find(text) != line.npos;
    }
    return count;
  };
  context.lower_threshold = [](std::string_view name, uint64_t value) {
    std::ranges::find(AllThresholds(), name, &ThresholdInfo::name)->lower(value);
  };
  if (scenario_.node.server.tls != "off") context.tls = tls.get();
  if (recorder_ != nullptr) context.observer = recorder_->clients();
  if (cluster_.observed())
    context.trace = [this](const std::string& line) {
      cluster_.Remark(NodeId(), line, Topic::kClient);
    };
  RespClients clients(std::move(context));
  clients_ = &clients;
  clients.Begin();
  loop->Run();
  return 0;
}

void NodeRun::SendSignal(NodeId node, RespClients::Signal signal) {
  cluster_.status().DisturbByFault();
  cluster_.queue().Schedule(cluster_.now(), kWorld, EventKind::kWorld, [this, node, signal] {
    if (signal == RespClients::Signal::kPause) cluster_.Pause(node);
    if (signal == RespClients::Signal::kResume) cluster_.Resume(node);
    if (signal == RespClients::Signal::kTerminate) cluster_.Terminate(node);
  });
}

void NodeRun::AwaitFounding() {
  ClusterStatus& status = cluster_.status();
  const auto all_serve = [&] {
    return std::ranges::all_of(status.settled_members(),
                               [this](NodeId node) { return cluster_.serving(node); });
  };
  if (!desk_.WaitUntil(all_serve, scenario_.fault_time)) return;
  desk_.Sleep(kFoundingEndsAfter);
  if (status.faults() == 0) status.EndDisturbance();
}

void NodeRun::Await(Duration limit, absl::FunctionRef<std::optional<std::string>()> pending) {
  cluster_.Await(kProgressName, limit, kPollEvery, [&] {
    const std::optional<std::string> what = pending();
    return what.has_value() ? *what + " has not ended after " + ToString(limit) : "";
  });
}

void NodeRun::AwaitProcedures() {
  Await(kProceduresMax, [this] { return desk_.Unfinished(); });
}

void NodeRun::AwaitClients(Duration limit) {
  cluster_.RunFor(kPollEvery);
  Await(limit, [this]() -> std::optional<std::string> {
    if (clients_->idle()) return std::nullopt;
    return clients_->DescribeOpenOperation();
  });
}

// One client reads the objects one after the other, which takes long on long links. A read needs
// three round trips: to the client's node, to a replica, and to a quorum.
void NodeRun::ReadAllKeys() {
  clients_->ReadAllKeys();
  const Duration for_links = ExchangeTime(scenario_.world) * 3 * cluster_.history().objects();
  AwaitClients(std::max(scenario_.convergence_max, for_links));
}

// Convergence is checked before the final reads, because those would repair the replicas.
void NodeRun::Converge() {
  NodeReplicas& replicas = cluster_.replicas();
  const Duration limit =
      std::max(scenario_.convergence_max, BackgroundTimesOf(replicas).Convergence());
  cluster_.Await(kConvergenceName, limit, Milliseconds(250), [&] {
    return replicas.FindDivergence(&judge().tally(kConvergenceName)).value_or("");
  });
}

void NodeRun::Start() {
  // With a short time-out, load alone can make the outcome of a request unknown.
  const bool is_impatient = scenario_.world.shard->request_timeout < ShardOptions().request_timeout;
  if (buggifies() || is_impatient) cluster_.status().DisturbByFault();
  cluster_.replicas().set_buggify(cluster_.buggify());
  cluster_.Start(client_machine_.id());
  desk_.Begin("the founding", /*exclusive=*/false, [this] { AwaitFounding(); });
}

// Waits until `paxosctl health` reports no problem.
void NodeRun::AwaitHealth() {
  desk_.Begin("the wait for a healthy cluster", /*exclusive=*/true, [this] {
    // With slow repair the health changes only at its steps, so asking more often would waste
    // events.
    for (int step = 0; HasSlowRepair(scenario_.world) && step < kSlowRepairStepsMax; ++step) {
      if (RunHealth(desk_).code == 0) return;
      desk_.Sleep(kSlowRepairEvery);
    }
    if (AwaitHealthy(desk_, scenario_.convergence_max)) return;
    judge().Fail(kProgressName,
                 "the cluster does not become healthy: " + Describe(RunHealth(desk_)));
  });
  AwaitProcedures();
}

// Lets the operator finish and the cluster recover. With slow repair the nodes only get time to
// connect, unless one has lost its votes, which only background work restores completely.
void NodeRun::Pause(Instant) {
  clients_->Pause();
  AwaitProcedures();
  ObservedCluster& replicas = cluster_.replicas();
  bool needs_repair = !HasSlowRepair(scenario_.world);
  if (!needs_repair) cluster_.RunTo(replicas.ConnectedFrom(NodeId(1)));
  for (const ShardId shard : replicas.shards()) {
    for (const NodeId node : replicas.MembersOf(shard))
      needs_repair = needs_repair || !HasAllVotes(replicas.replica(node, shard));
  }
  if (needs_repair) AwaitHealth();
  // A retransmission or a time-out from the fault phase may still be under way.
  if (!cluster_.status().FaultFreeSince(cluster_.now())) cluster_.RunFor(scenario_.grace);
}

void NodeRun::ExpectAnswers() {
  cluster_.status().EndDisturbance();
  clients_->ExpectAnswers();
  answered_before_calm_ = clients_->counters().ok;
}

void NodeRun::Stop() {
  desk_.Begin("the spare node", /*exclusive=*/false, [this] { TrySpareNode(desk_); });
  clients_->Stop();
  AwaitClients();
  if (HasSlowRepair(scenario_.world)) {
    // The oracle "entries spread by themselves" judges the last writes before reads repair them.
    cluster_.RunFor(SpreadBoundOf(scenario_.world) + ObservedReplica::kTickEvery);
    ReadAllKeys();
  }
  Converge();
}

void NodeRun::AddPhases() {
  cluster_.Then([this] {
    ReadAllKeys();
    desk_.Begin("the check of the bootstrap ids", /*exclusive=*/true,
                [this] { ExpectBootstrapIds(desk_); });
    desk_.Begin("the audit of the metrics", /*exclusive=*/true, [this] {
      if (desk_.Draw("operator's audit of the metrics").Below(4) == 3) AuditMetrics(desk_);
    });
    procedures_.RunFinal();
    AwaitProcedures();
    clients_->FlushAll();
    AwaitClients();
    clients_->Audit();
    AwaitClients(kProceduresMax);
  });
  cluster_.ThenCheck([this] {
    if (clients_ == nullptr) return;
    clients_->Finish();
    CheckLinearizability();
  });
}

}  // namespace

void SetNodePrograms(NodePrograms programs) { InstalledPrograms() = std::move(programs); }

std::unique_ptr<ScenarioRun> MakeNodeRun(const Scenario& scenario, uint64_t seed,
                                         const RunOptions& options) {
  CHECK_MSG(InstalledPrograms().paxosstored != nullptr,
            "this binary has not called SetNodePrograms");
  return std::make_unique<NodeRun>(scenario, seed, options);
}

}  // namespace paxosstore::sim
