#include "sim/lib/test/sim.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/lib/faults/planner.h"
#include "sim/lib/process/guard.h"
#include "sim/lib/run/stated_oracles.h"
#include "sim/lib/streams/segment.h"

namespace paxsim {
namespace {

// The nodes get this long to start before the first random fault.
constexpr Duration kFaultsBegin = Milliseconds(200);
// After Options::calm_time, the system has up to this much longer to answer its clients.
constexpr Duration kRecoveryMax = Seconds(30);
constexpr uint64_t kEventsMax = 50'000'000;

Sim* newest_sim = nullptr;

LinkOptions LinkOf(const Options& options) {
  LinkOptions link;
  link.latency = options.link_latency;
  return link;
}

DiskOptions DiskOf(const Options& options) {
  DiskOptions disk;
  disk.sync_latency = options.sync_latency;
  disk.profile = options.disk;
  return disk;
}

std::string TextOf(const Payload& payload) {
  const auto* const described = dynamic_cast<const DescribedPayload*>(&payload);
  return described == nullptr ? NameOfType(typeid(payload)) : described->text();
}

class PayloadRecorder final : public Recorder {
 public:
  using Recorder::Recorder;

 private:
  void Describe(const Frame& frame, TracedMessage* message) override {
    const auto* const described = dynamic_cast<const DescribedPayload*>(frame.get());
    message->text = TextOf(*frame);
    message->family = described == nullptr ? message->text : described->family();
    const auto* const segment = dynamic_cast<const paxosstore::sim::Segment*>(described);
    message->background =
        segment != nullptr && segment->kind == paxosstore::sim::Segment::Kind::kAck;
  }
};

}  // namespace

struct Sim::Description {
  std::vector<FaultFamily> families;
  FaultLimits limits;
  Duration fault_time = Seconds(10);
  std::vector<std::pair<FaultKind, std::function<void(const Fault&)>>> handlers;
  std::vector<Oracle> always, after_healing, finally;
  std::vector<LatencyBound> latency_bounds;
  std::vector<std::function<void()>> workloads;  // each starts the operations of one client
};

struct Sim::Running {
  std::unique_ptr<Recorder> recorder;
  std::optional<Injector> injector;
  std::optional<Buggify> buggify;
  std::map<uint32_t, uint64_t> operations_done;  // the number of calls of Do for each client
  Duration calm_time;
  bool clients_stopped = false;
  std::map<std::string, bool> windows;  // whether the window of each latency bound had a request
  std::string_view oracle;              // the name of the oracle that is being evaluated
};

Sim::Sim(uint64_t seed, Options options, Plan plan, RunSettings settings)
    : Simulation(seed, LinkOf(options), DiskOf(options)),
      options_(std::move(options)),
      plan_(std::move(plan)),
      settings_(std::move(settings)),
      previous_(std::exchange(newest_sim, this)),
      description_(std::make_unique<Description>()) {
  if (settings_.record) hash_.StartRecording();
  if (settings_.trace) set_trace(settings_.trace);
  if (settings_.choices) decisions_.Record();
  for (const Restriction& restriction : plan_.restrictions) decisions_.Restrict(restriction);
  if (settings_.variation) decisions_.Vary(*settings_.variation, &queue_);
  if (settings_.last_event) StopAfter(*settings_.last_event);
  std::vector<std::string> known = options_.continue_past;
  known.insert(known.end(), settings_.continue_past.begin(), settings_.continue_past.end());
  judge_.ContinuePast(std::move(known));
  network_.set_ordered(options_.ordered_links);
  // The random choices of disks and nodes depend on their actor ids.
  for (uint32_t i = 0; i < plan_.variation; ++i) queue_.AddActor("unused");
}

Sim::~Sim() {
  network_.set_on_send(
      nullptr);  // The machines close their streams while others are already destroyed.
  newest_sim = previous_;
}

Sim* Sim::Current() { return newest_sim; }

Sim::Description& Sim::Describe(const char* what) {
  if (running_ != nullptr)
    Die("misuse", std::string("Sim::") + what + " must be called before the run begins");
  return *description_;
}

std::vector<NodeId> Sim::AddNodes(uint32_t count, std::function<void(Node&)> main) {
  Describe("Nodes");
  if (machines_.size() > nodes().size())
    Die("misuse", "Sim::Nodes must be called before clients are added");
  std::vector<NodeId> ids;
  for (uint32_t i = 0; i < count; ++i) {
    const NodeId id = ids.emplace_back(AddNode());
    machines_.push_back(
        std::make_unique<Node>(this, id, "n" + ToString(id), [this, id, main] { main(node(id)); }));
    machines_.back()->set_trace(settings_.recording);
  }
  return ids;
}

Node& Sim::node(NodeId id) {
  if (id == NodeId() || id.value() > machines_.size())
    Die("misuse", "there is no node " + ToString(id) + "; ids begin at 1");
  return *machines_[id.value() - 1];
}

Client& Sim::AddClient() {
  const NodeId id = AddClientMachine();
  const auto index = static_cast<uint32_t>(id.value() - nodes().size());
  if (index >= 100) Die("misuse", "a run has at most 99 clients");
  auto* const client = new Client(this, id, index, &totals_);
  machines_.emplace_back(client)->set_trace(settings_.recording);
  if (running_ != nullptr) Start(id);
  return *client;
}

void Sim::Clients(uint32_t count, std::function<void(Client&)> operation, Duration think) {
  for (uint32_t i = 0; i < count; ++i) {
    Describe("Clients").workloads.push_back([=, this, client = &AddClient()] {
      client->Spawn([=, this] { RunClient(*client, operation, think); });
    });
  }
}

void Sim::RunClient(Client& client, const std::function<void(Client&)>& operation, Duration think) {
  if (plan_.operations.has_value()) {
    for (const ListedOperation& listed : *plan_.operations) {
      if (listed.client != client.index()) continue;
      client.Sleep(listed.at - now());
      if (running_->clients_stopped) return;
      client.Perform(listed.number, operation);
    }
    return;
  }
  RandomStream pauses(SubSeed(seed_, "think", client.index()), nullptr);
  for (uint64_t number = 1;; ++number) {
    // Time must pass even if the operations do not block.
    client.Sleep(pauses.Between(Microseconds(1), std::max(think * 2, Microseconds(1))));
    if (running_->clients_stopped) return;
    client.Perform(number, operation);
  }
}

void Sim::AddFaults(std::vector<FaultFamily> families, bool is_swarm, Duration time,
                    FaultLimits limits) {
  for (FaultFamily& family : families) {
    if (!family.rate.on()) family.rate.every = kDefaultFaultRate.every;
  }
  if (is_swarm) families = DrawSwarmOf(std::move(families), seed_);
  Description& description = Describe("Faults");
  description.families.insert(description.families.end(), families.begin(), families.end());
  description.fault_time = time;
  description.limits = limits;
}

void Sim::OnFault(FaultKind kind, std::function<void(const Fault&)> handler) {
  Describe("OnFault").handlers.emplace_back(kind, std::move(handler));
}

void Sim::Always(std::string name, Predicate condition) {
  Describe("Always").always.push_back({std::move(name), std::move(condition)});
}

void Sim::AfterHealing(std::string name, Duration limit, Predicate condition) {
  Describe("AfterHealing").after_healing.push_back({std::move(name), std::move(condition), limit});
}

void Sim::Finally(std::string name, Predicate condition) {
  Describe("Finally").finally.push_back({std::move(name), std::move(condition)});
}

void Sim::Latency(const LatencyBound& bound) {
  if ((bound.within.ns <= 0 && bound.gap_max.ns <= 0) || bound.share.numerator == 0 ||
      bound.share.numerator > bound.share.denominator)
    Die("misuse", "Sim::Latency needs `within` or `gap_max`, and a share above 0 and up to 1");
  Describe("Latency").latency_bounds.push_back(bound);
}

void Sim::Begin() {
  if (running_ != nullptr) return;
  if (nodes().empty()) Die("misuse", "the run has no nodes; call Sim::Nodes first");

  const PlanFrame frame{Instant() + kFaultsBegin, Instant() + description_->fault_time,
                        static_cast<uint32_t>(nodes().size()), normal_link()};
  FaultPlan faults = plan_.faults.has_value()
                         ? *plan_.faults
                         : DrawFamilies(seed_, description_->families, description_->limits, frame);
  SortPlan(faults);
  for (const Fault& fault : faults) {
    if (std::ranges::count(BuiltInFaultKinds(), fault.kind) +
            std::ranges::count(description_->handlers, fault.kind,
                               [](const auto& handler) { return handler.first; }) ==
        0) {
      Die("misuse", "the fault \"" + std::string(fault.kind.name()) +
                        "\" has no handler; register one with Sim::OnFault");
    }
  }
  running_ = std::make_unique<Running>();
  running_->calm_time = plan_.operations.has_value() ? plan_.calm_time : options_.calm_time;
  Injector& injector = running_->injector.emplace(this, std::move(faults));
  for (const auto& [kind, handler] : description_->handlers) injector.Handle(kind, handler);
  if (settings_.recording != nullptr) {
    running_->recorder = std::make_unique<PayloadRecorder>(this, settings_.recording);
    injector.set_observer(running_->recorder->faults());
  }
  running_->buggify.emplace(seed_, options_.buggify, &decisions_, &queue_);
  for (const auto& machine : machines_) Start(machine->id());
  for (const auto& workload : description_->workloads) workload();
}

void Sim::OnSend(NodeId from, paxosstore::ShardId shard, NodeId to, const Frame& frame) {
  if (to == NodeId() || to.value() > machines_.size()) node(to);  // This reports the wrong id.
  if (tracing()) Trace(node(from).name() + " -> " + node(to).name() + " " + TextOf(*frame));
  Simulation::OnSend(from, shard, to, frame);
}

void Sim::OnEventEnded() {
  Process::LeaveEvent();
  for (const auto& machine : machines_) machine->WakeFibers();
  for (const Oracle& oracle : description_->always) {
    if (std::string violation = Evaluate(oracle); !violation.empty())
      Fail(oracle.name, std::move(violation));
  }
  if (queue_.dispatched() > kEventsMax)
    Fail("the run ends", "the run has not ended after " + std::to_string(kEventsMax) +
                             " events; does some code loop without letting time pass?");
  Process::EnterEvent(this);
}

bool Sim::RunUntil(absl::FunctionRef<bool()> condition, Duration limit) {
  Begin();
  const Instant end = now() + limit;
  const Instant stop = std::min(end, settings_.until.value_or(end));
  const auto outside_nodes = [&] {
    Process::LeaveEvent();
    const bool holds = condition();
    Process::EnterEvent(this);
    return holds;
  };
  bool reached = false;
  // The test may have changed what a fiber waits for.
  for (const auto& machine : machines_) machine->WakeFibers();
  while (const std::optional<Death> death = RunGuarded([&] {
           reached = Simulation::RunUntil(outside_nodes, stop - now());
           if (!reached) Simulation::RunTo(stop);
         })) {
    Process::LeaveEvent();
    Process* const dead = death->process;
    Blame(*death);
    // Only a node can be restarted after a known failure.
    if (judge_.failed() || dead == nullptr || dead->id().value() > nodes().size() ||
        death->oracle == kRunHung)
      EndRun();
    dead->Exit(death->oracle);
  }
  Process::LeaveEvent();
  if (judge_.failed()) EndRun();
  if (reached || stop == end) return reached;
  EndRun();
}

void Sim::Do(Client& client, std::function<void(Client&)> operation) {
  Begin();
  const auto done = std::make_shared<bool>();
  client.Spawn([&client, operation, done, number = ++running_->operations_done[client.index()]] {
    client.Perform(number, operation);
    *done = true;
  });
  if (!RunUntil([&] { return *done; }, Seconds(60))) {
    Fail("operations end", "an operation of " + client.name() + " has not ended after a minute");
    EndRun();
  }
  if (finished_) CheckHistories();  // Run has checked them without this operation.
  if (judge_.failed()) EndRun();
}

void Sim::Inject(const Fault& fault) {
  Begin();
  running_->injector->Begin(fault);
}

void Sim::RunCalmPhase() {
  const Instant healed = now();
  const bool is_listed = plan_.operations.has_value();
  RunFor(running_->calm_time);
  if (is_listed) return;
  running_->calm_time =
      options_.calm_time + kRecoveryMax;  // The run may fail during the next wait.
  const bool must_progress = options_.require_progress && !description_->workloads.empty();
  if (must_progress && totals_.answered > 0 && !histories_.empty() &&
      std::ranges::all_of(histories_, &HistoryBase::empty)) {
    Fail("misuse", "no history has any operation; make the requests through History::Record");
    EndRun();
  }
  if (must_progress && !RunUntil([&] { return totals_.newest_answered >= healed; }, kRecoveryMax)) {
    if (totals_.answered > 0)
      Fail(kProgressAfterHealing, "no operation was acknowledged in the " +
                                      std::to_string(kRecoveryMax.ns / Seconds(1).ns) +
                                      " s after the faults had ended");
    if (totals_.answered == 0 && !settings_.may_acknowledge_nothing)
      Fail(kSomethingAcknowledged,
           "no operation was acknowledged, so the run has tested nothing\nClients report their "
           "requests with "
           "History::Record or Client::Record. If no answer is expected, clear "
           "Options::require_progress.");
    if (judge_.failed()) EndRun();
  }
  running_->calm_time = now() - healed;
}

void Sim::Run() {
  RunFor(std::max(Instant() + description_->fault_time - now(), Duration()));
  if (tracing()) Trace("all faults end");
  running_->injector->Heal();
  running_->buggify->Stop();
  RunCalmPhase();
  running_->clients_stopped = true;
  // An operation without a timeout may never end. It then counts as unanswered.
  const auto is_busy = [](const auto& machine) {
    return static_cast<const Client&>(*machine).busy();
  };
  RunUntil(
      [&] { return std::ranges::none_of(std::span(machines_).subspan(nodes().size()), is_busy); },
      kRecoveryMax);
  const Instant stopped = now();
  for (const Oracle& oracle : description_->after_healing) {
    std::string violation;
    if (!RunUntil([&] { return (violation = Evaluate(oracle)).empty(); },
                  std::max(stopped + oracle.limit - now(), Duration())))
      Fail(oracle.name, violation);
  }
  RunCheck([&] {
    for (const Oracle& oracle : description_->finally) {
      if (std::string violation = Evaluate(oracle); !violation.empty())
        Fail(oracle.name, std::move(violation));
    }
  });
  CheckHistories();
  CheckLatencies();
  if (judge_.failed()) EndRun();
  finished_ = true;
}

std::string Sim::Evaluate(const Oracle& oracle) {
  running_->oracle = oracle.name;
  std::string violation = oracle.condition();
  running_->oracle = {};
  return violation;
}

void Sim::Blame(const Death& death) {
  const std::string oracle(std::exchange(running_->oracle, {}));
  std::string place = oracle.empty() ? "" : "in the oracle \"" + oracle + "\": ";
  if (death.process != nullptr) place = death.process->name() + ": ";
  Fail(death.oracle, place + death.what);
}

void Sim::RunCheck(absl::FunctionRef<void()> check) {
  if (judge_.failed()) return;
  if (const std::optional<Death> death = RunGuarded(check)) Blame(*death);
}

void Sim::CheckHistories() {
  for (const auto& history : histories_)
    RunCheck([&] { history->Check(judge_, settings_.recording); });
}

void Sim::CheckLatencies() {
  for (const LatencyBound& bound : description_->latency_bounds) {
    const LatencyVerdict verdict = CheckLatencyBound(bound, totals_.requests, now());
    running_->windows[verdict.condition] = verdict.has_requests;
    if (verdict.violation.empty() || judge_.failed()) continue;
    Fail(kLatencyBoundName, verdict.violation);
    if (auto* const trace = settings_.recording) trace->operations[verdict.request].guilty = true;
  }
}

void Sim::EndRun() {
  CheckHistories();
  const std::optional<Failure>& failure = judge_.failure();
  throw RunEnded(failure.has_value() ? failure->oracle + ": " + failure->what
                                     : "the run has been stopped");
}

RunResult Sim::Result() {
  RunResult result;
  result.failure = judge_.failure();
  result.allowed_failure = judge_.known_failure();
  result.trace_hash = hash_.value();
  result.events = queue_.dispatched();
  result.ended_at = now();
  result.answered = totals_.answered;
  result.not_done = totals_.not_done;
  result.unknown = totals_.begun - totals_.answered - totals_.not_done;
  result.performance = {network_.total().sent, network_.total().bytes, disk_counters().syncs,
                        disk_counters().bytes_written, SummarizeLatencies(totals_.requests, now())};
  if (running_ != nullptr) result.conditions = running_->windows;
  if (running_ != nullptr) result.faults = running_->injector->counts();
  for (const FaultKind kind : BuiltInFaultKinds()) {
    if (!Injects(kind)) result.faults.erase(std::string(kind.name()));
  }
  if (running_ != nullptr && !plan_.faults.has_value()) {
    // A milestone that no run ever reaches is probably never reported.
    std::map<std::string, int> fired;
    const auto add = [&fired](const FaultPlan& faults, int each) {
      for (const Fault& fault : faults) {
        if (fault.when.on())
          fired["a fault when a node " + std::string(fault.when.milestone.name())] += each;
      }
    };
    add(running_->injector->plan(), 1);
    add(running_->injector->NeverFired(), -1);
    for (const auto& [text, count] : fired) {
      if (count > 0 || finished_) result.conditions[text] = count > 0;
    }
  }
  result.sometimes = sometimes_.counts();
  result.counters = counters_;
  if (settings_.choices) result.choices = decisions_.made();
  result.trace_log = hash_.log();
  if (paxosstore::sim::Trace* const trace = settings_.recording) {
    trace->seed = seed_;
    trace->clients = static_cast<uint32_t>(machines_.size() - nodes().size());
    if (running_ != nullptr) running_->recorder->RecordEnd();
    if (result.failure.has_value()) trace->failure.emplace().failure = *result.failure;
  }
  return result;
}

Plan Sim::WrittenOut() const {
  Plan plan = plan_;
  if (running_ == nullptr) return plan;
  plan.faults = running_->injector->plan();
  std::erase_if(*plan.faults, [this](const Fault& fault) {
    return fault.at > Instant() + description_->fault_time;
  });
  // Without operations there would never be progress, so a failure of progress keeps them all.
  // A latency bound is a statement about the whole load too.
  const std::string oracle = judge_.failure().value_or(Failure()).oracle;
  if (description_->workloads.empty() || oracle == kProgressAfterHealing ||
      oracle == kSomethingAcknowledged || oracle == kLatencyBoundName)
    return plan;
  plan.operations = totals_.operations;
  std::erase_if(*plan.operations, [this](const ListedOperation& operation) {
    return running_->operations_done.contains(operation.client);
  });
  plan.calm_time = running_->calm_time;
  return plan;
}

}  // namespace paxsim
