#include <paxsim/check_guard.h>
#include <paxsim/detail/guard.h>
#include <paxsim/judge.h>
#include <paxsim/planner.h>
#include <paxsim/sim.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <utility>

#include "sim/lib/streams/segment.h"

namespace paxsim {
namespace {

// The nodes get this long to start before the first random fault.
constexpr Duration kFaultsBegin = Milliseconds(200);
// After Options::calm_time, the system has up to this much longer to answer its clients.
constexpr Duration kRecoveryMax = Seconds(30);
// A node that has exited counts as recovered when it has not done so again for this long.
constexpr Duration kStableAfter = Seconds(10);
// The interval at which a run with an event budget checks whether its current phase should end.
constexpr Duration kBudgetCheckEvery = Milliseconds(10);
// Some bugs need a long history, so one seed in this many keeps its whole fault phase.
constexpr uint64_t kUnlimitedOneIn = 10;
// The event budget leaves this much time after the start, and for the effect of a listed fault.
constexpr Duration kFaultsActWithin = Milliseconds(500);
constexpr uint32_t kCalmAnswers = 3;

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

Instant LastOf(const FaultPlan& faults) {
  return faults.empty() ? Instant() : std::ranges::max_element(faults, {}, &Fault::at)->at;
}

// Fails the run if no seed can give `family` a fault within `frame`.
void RequireRoom(const FaultFamily& family, const PlanFrame& frame) {
  const FaultRate& rate = family.rate;
  const std::string subject = "the fault family \"" + family.name + "\" ";
  const Instant begin = std::max(frame.begin, Instant() + rate.from);
  const Instant end = rate.until.ns > 0 ? std::min(frame.end, Instant() + rate.until) : frame.end;
  if (begin >= end) {
    Die("misuse", subject + "begins at " + ToString(begin) + " but ends at " + ToString(end) +
                      "; change its `from` or `until`, or the time of Sim::Faults");
  }
  if (rate.nodes != 0 && rate.nodes % (uint64_t{1} << frame.nodes) == 0)
    Die("misuse", subject + "has no existing node in `nodes`; bit 0 stands for node 1");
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
    const auto* const segment = dynamic_cast<const Segment*>(described);
    message->background = segment != nullptr && segment->kind == Segment::Kind::kAck;
  }
};

}  // namespace

void WarnUnlessThoroughIsSet(const Options& options, const std::string& test) {
  static auto& warned = *new std::set<std::string>;
  if (options.thorough.has_value() || (test.empty() && !warned.empty()) ||
      !warned.insert(test).second)
    return;
  std::fprintf(
      stderr,
      "warning: %s does not set Options::thorough, so it can miss races between fibers, partitions "
      "of clients, nodes that stay down, faults that never happen, and nondeterminism. Add "
      "{.thorough = true}, or false for the behaviour of paxsim 1.0.\n",
      test.empty() ? "a simulated test" : test.c_str());
}

struct Sim::Description {
  std::vector<FaultFamily> families;
  std::map<std::string, bool> planned;  // whether each family of this seed has drawn any fault
  FaultLimits limits;
  Duration fault_time = Seconds(10);
  std::vector<std::pair<FaultKind, std::function<void(const Fault&)>>> handlers;
  Injector* injector = nullptr;  // the injector passed to FaultsFrom
  Instant last_needed_fault;
  Recorder* recorder = nullptr;
  std::vector<NamedPredicate> always, after_healing;
  struct Step {
    std::function<void()> run;
    bool is_check;
  };
  std::vector<Step> steps;  // the steps that Then and ThenCheck have added
  std::vector<LatencyBound> latency_bounds;
  struct ClientLoop {
    Client* client;
    std::function<void(Client&)> operation;
    Duration think;
  };
  std::vector<ClientLoop> loops;
  Workload* workload = nullptr;
};

struct Sim::Running {
  std::unique_ptr<Recorder> own_recorder;
  std::optional<Injector> own_injector;
  Injector* injector = nullptr;
  std::optional<Buggify> buggify;
  std::map<uint32_t, uint64_t> operations_done;  // the number of calls of Do for each client
  Duration fault_time, calm_time;       // the actual length of each phase, once it has ended
  std::map<std::string, bool> windows;  // whether the window of each latency bound had a request
  std::string_view oracle;              // the name of the oracle that is being evaluated
  size_t next_step = 0;   // the index of the first of Description::steps that has not begun
  bool has_died = false;  // whether some code was left without unwinding its stack
};

// The workload of a run whose clients are of the class Client.
class Sim::FiberClients final : public Workload {
 public:
  explicit FiberClients(Sim* sim) : sim_(*sim) {}

 private:
  void Start() override {
    for (const auto& loop : loops_) loop.client->Spawn([this, &loop] { RunLoop(loop); });
  }
  void Pause(Instant end) override { sim_.RunTo(calm_from_ = end); }
  void ExpectAnswers() override { answered_before_ = totals_.answered; }
  bool HasAnswers(uint32_t count) override {
    return totals_.answered >= answered_before_ + count * loops_.size();
  }
  void CheckProgress() override;
  // An operation without a timeout may never end. It then counts as unanswered.
  void Stop() override {
    stopped_ = true;
    sim_.RunUntil([&] { return std::ranges::none_of(sim_.clients_, &Client::busy); }, kRecoveryMax);
  }
  ClientTotals Totals() override { return totals_; }
  std::string Blame(size_t request) override {
    if (auto* const trace = sim_.settings_.recording) trace->operations[request].guilty = true;
    return "";
  }
  void RunLoop(const Description::ClientLoop& loop);

  Sim& sim_;
  const ClientTotals& totals_ = sim_.totals_;
  const std::vector<Description::ClientLoop>& loops_ = sim_.description_->loops;
  Instant calm_from_;
  uint64_t answered_before_ = 0;
  bool stopped_ = false;
};

void Sim::FiberClients::RunLoop(const Description::ClientLoop& loop) {
  Client& client = *loop.client;
  if (sim_.plan_.operations.has_value()) {
    for (const ListedOperation& listed : *sim_.plan_.operations) {
      if (listed.client != client.index()) continue;
      client.Sleep(listed.at - sim_.now());
      if (stopped_) return;
      client.Perform(listed.number, loop.operation);
    }
    return;
  }
  RandomStream pauses(SubSeed(sim_.seed(), "think", client.index()), nullptr);
  for (uint64_t number = 1;; ++number) {
    // Time must pass even if the operations do not block.
    client.Sleep(pauses.Between(Microseconds(1), std::max(loop.think * 2, Microseconds(1))));
    if (sim_.now() < calm_from_) client.Sleep(calm_from_ - sim_.now());
    if (stopped_) return;
    client.Perform(number, loop.operation);
  }
}

void Sim::FiberClients::CheckProgress() {
  if (sim_.plan_.operations.has_value() || !sim_.options_.require_progress || loops_.empty())
    return;
  sim_.tally(kProgressAfterHealing).Judged();
  // The run may fail during the wait below.
  sim_.running_->calm_time = sim_.running_->calm_time + kRecoveryMax;
  if (totals_.answered > 0 && !sim_.histories_.empty() &&
      std::ranges::all_of(sim_.histories_, &HistoryBase::empty))
    sim_.Abort("misuse", "no history has any operation; make the requests through History::Record");
  if (sim_.RunUntil([&] { return totals_.newest_answered >= calm_from_; }, kRecoveryMax)) return;
  if (totals_.answered > 0) {
    sim_.Fail(kProgressAfterHealing, "no operation was acknowledged in the " +
                                         std::to_string(kRecoveryMax.ns / Seconds(1).ns) +
                                         " s after the faults had ended");
  } else if (!sim_.settings_.may_acknowledge_nothing) {
    sim_.Fail(kSomethingAcknowledged,
              "no operation was acknowledged, so the run has tested nothing\nClients report their "
              "requests with History::Record or Client::Record. If no answer is expected, clear "
              "Options::require_progress.");
  }
}

Sim::Sim(uint64_t seed, Options options, Plan plan, RunSettings settings)
    : Sim(seed, LinkOf(options), DiskOf(options), {options, std::move(plan), std::move(settings)}) {
}

Sim::Sim(uint64_t seed, const LinkOptions& link, const DiskOptions& disk, SimSetup setup)
    : Simulation(seed, link, disk),
      options_(std::move(setup.options)),
      plan_(std::move(setup.plan)),
      settings_(std::move(setup.settings)),
      previous_(std::exchange(newest_sim, this)),
      description_(std::make_unique<Description>()) {
  thorough_ = options_.thorough.value_or(false);
  if (thorough_) hash_.CoverContents();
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
  // A machine that has died in the middle of its code cannot be destroyed.
  static auto& abandoned = *new std::vector<std::shared_ptr<void>>;
  if (running_ != nullptr && running_->has_died)
    abandoned.insert(abandoned.end(), objects_.begin(), objects_.end());
  running_.reset();
  while (!objects_.empty()) objects_.pop_back();
}

Sim* Sim::Current() { return newest_sim; }

Sim::Description& Sim::DescriptionFor(const char* what) {
  if (running_ != nullptr)
    Die("misuse", std::string("Sim::") + what + " must be called before the run begins");
  return *description_;
}

NodeId Sim::NewNode(const char* what) {
  DescriptionFor(what);
  if (!clients_.empty())
    Die("misuse", std::string("Sim::") + what + " must be called before clients are added");
  return AddNode();
}

std::vector<NodeId> Sim::AddNodes(uint32_t count, std::function<void(Node&)> main) {
  WarnUnlessThoroughIsSet(options_, "");
  std::vector<NodeId> ids;
  for (uint32_t i = 0; i < count; ++i) {
    const NodeId id = ids.emplace_back(NewNode("Nodes"));
    machines_.push_back(
        std::make_unique<Node>(this, id, "n" + ToString(id), [this, id, main] { main(node(id)); }));
    machines_.back()->set_trace(settings_.recording);
  }
  return ids;
}

Node* Sim::FindNode(NodeId id) {
  const auto found = std::ranges::find(machines_, id, &Node::id);
  return found == machines_.end() ? nullptr : found->get();
}

Node& Sim::node(NodeId id) {
  if (Node* const found = FindNode(id)) return *found;
  if (std::ranges::count(nodes(), id) > 0)
    Die("misuse", "node " + ToString(id) + " was not added with Sim::Nodes, so it is no Node");
  Die("misuse", "there is no node " + ToString(id) + "; ids begin at 1");
}

Client& Sim::AddClient() {
  const NodeId id = AddClientMachine();
  const auto index = static_cast<uint32_t>(clients_.size() + 1);
  if (index >= 100) Die("misuse", "a run has at most 99 clients");
  auto* const client = clients_.emplace_back(new Client(this, id, index, &totals_));
  machines_.emplace_back(client)->set_trace(settings_.recording);
  if (running_ != nullptr) Start(id);
  return *client;
}

void Sim::Clients(uint32_t count, std::function<void(Client&)> operation, Duration think) {
  for (uint32_t i = 0; i < count; ++i)
    DescriptionFor("Clients").loops.push_back({&AddClient(), operation, think});
}

void Sim::Clients(Workload* workload) { DescriptionFor("Clients").workload = workload; }

void Sim::RecordWith(Recorder* recorder) { DescriptionFor("RecordWith").recorder = recorder; }

void Sim::AddFaults(std::vector<FaultFamily> families, bool is_swarm, Duration time,
                    FaultLimits limits) {
  for (FaultFamily& family : families) {
    if (!family.rate.on()) family.rate.every = kDefaultFaultRate.every;
  }
  if (is_swarm) families = DrawSwarmOf(std::move(families), seed_);
  Description& description = DescriptionFor("Faults");
  description.families.insert(description.families.end(), families.begin(), families.end());
  description.fault_time = time;
  description.limits = limits;
}

void Sim::FaultsFrom(Injector* injector, Duration time, const FaultPlan& needed) {
  Description& description = DescriptionFor("FaultsFrom");
  description.injector = injector;
  description.fault_time = time;
  description.last_needed_fault = LastOf(needed);
}

void Sim::OnFault(FaultKind kind, std::function<void(const Fault&)> handler) {
  DescriptionFor("OnFault").handlers.emplace_back(kind, std::move(handler));
}

void Sim::Always(std::string name, Predicate condition) {
  DescriptionFor("Always").always.push_back({std::move(name), std::move(condition)});
}

void Sim::AfterHealing(std::string name, Duration limit, Predicate condition) {
  DescriptionFor("AfterHealing")
      .after_healing.push_back({std::move(name), std::move(condition), limit});
}

void Sim::Finally(std::string name, Predicate condition) {
  DescriptionFor("Finally");
  Then([this, oracle = NamedPredicate{std::move(name), std::move(condition)}] {
    RunCheck([&] {
      if (std::string violation = Evaluate(oracle); !violation.empty())
        Fail(oracle.name, std::move(violation));
    });
  });
}

void Sim::Then(std::function<void()> phase) {
  DescriptionFor("Then").steps.push_back({std::move(phase), /*is_check=*/false});
}

void Sim::ThenCheck(std::function<void()> check) {
  DescriptionFor("ThenCheck")
      .steps.push_back({[this, check] { RunCheck(check); }, /*is_check=*/true});
}

void Sim::Latency(const LatencyBound& bound) {
  if ((bound.within.ns <= 0 && bound.gap_max.ns <= 0) || bound.share.numerator == 0 ||
      bound.share.numerator > bound.share.denominator)
    Die("misuse", "Sim::Latency needs `within` or `gap_max`, and a share above 0 and up to 1");
  DescriptionFor("Latency").latency_bounds.push_back(bound);
}

FaultPlan Sim::PlanFamilies() {
  PlanFrame frame{Instant() + kFaultsBegin, Instant() + description_->fault_time,
                  static_cast<uint32_t>(nodes().size()), normal_link()};
  if (thorough_ && !plan_.faults.has_value()) {
    frame.clients = static_cast<uint32_t>(client_machines().size());
    for (const FaultFamily& family : description_->families) {
      RequireRoom(family, frame);
      if (!family.rate.on()) continue;
      description_->planned["a fault of the family " + family.name] |=
          !DrawFamilies(seed_, {&family, 1}, description_->limits, frame).empty();
    }
  }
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
  if (plan_.faults.has_value()) description_->last_needed_fault = LastOf(faults);
  return faults;
}

void Sim::BeginIfOwner() {
  if (nodes().empty() || !machines_.empty() || !objects_.empty()) Begin();
}

void Sim::Begin() {
  if (running_ != nullptr) return;
  Description& described = *description_;
  if (nodes().empty()) Die("misuse", "the run has no nodes; call Sim::Nodes first");
  if (described.workload != nullptr && !described.loops.empty())
    Die("misuse", "a run with a Workload cannot have further calls of Sim::Clients");
  if (described.injector != nullptr && !described.families.empty())
    Die("misuse", "a run takes its faults from Sim::Faults or from Sim::FaultsFrom, not from both");
  FaultPlan faults = described.injector == nullptr ? PlanFamilies() : FaultPlan();

  running_ = std::make_unique<Running>();
  running_->fault_time = plan_.fault_time.value_or(described.fault_time);
  running_->calm_time = plan_.operations.has_value() ? plan_.calm_time : options_.calm_time;
  running_->injector = described.injector != nullptr
                           ? described.injector
                           : &running_->own_injector.emplace(this, std::move(faults));
  for (const auto& [kind, handler] : described.handlers) running_->injector->Handle(kind, handler);
  if (settings_.recording != nullptr) {
    if (described.recorder == nullptr) {
      running_->own_recorder = std::make_unique<PayloadRecorder>(this, settings_.recording);
      described.recorder = running_->own_recorder.get();
    }
    running_->injector->set_observer(described.recorder->faults());
  }
  if (!sometimes_.has_value()) sometimes_.emplace();
  if (options_.buggify.numerator > 0)
    running_->buggify.emplace(seed_, options_.buggify, &decisions_, &queue_,
                              options_.buggify_points);
  if (described.workload == nullptr) described.workload = &Make<FiberClients>(this);
  StartAll();
  for (const Client* client : clients_) Start(client->id());
  described.workload->Start();
}

void Sim::OnSend(NodeId from, ShardNumber shard, NodeId to, const Frame& frame) {
  if (FindNode(from) != nullptr) {
    if (to == NodeId() || std::ranges::count(actor_machines(), to) == 0)
      node(to);  // This reports the wrong id.
    if (tracing()) Trace(NameOfMachine(from) + " -> " + NameOfMachine(to) + " " + TextOf(*frame));
  }
  Simulation::OnSend(from, shard, to, frame);
}

void Sim::OnEventEnded() {
  if (running_ == nullptr) return;
  Process::LeaveEvent();
  for (const auto& machine : machines_) machine->WakeFibers();
  for (const NamedPredicate& oracle : description_->always) {
    if (std::string violation = Evaluate(oracle); !violation.empty())
      Fail(oracle.name, std::move(violation));
  }
  if (queue_.dispatched() > options_.events_max)
    Fail("the run ends", "the run has not ended after " + std::to_string(options_.events_max) +
                             " events; does some code loop without letting time pass?");
  if (!options_.unwind) Process::EnterEvent(this);
}

bool Sim::RunUntil(absl::FunctionRef<bool()> condition, Duration limit) {
  Begin();
  if (options_.unwind && !machines_.empty())
    Abort("misuse", "a Node or a Client cannot be unwound; clear Options::unwind");
  const Instant end = now() + limit;
  const Instant stop = std::min(end, settings_.until.value_or(end));
  const auto outside_nodes = [&] {
    Process::LeaveEvent();
    const bool holds = condition();
    if (!options_.unwind) Process::EnterEvent(this);
    return holds;
  };
  bool reached = false;
  // The test may have changed what a fiber waits for.
  for (const auto& machine : machines_) machine->WakeFibers();
  while (const std::optional<Death> death = RunCaught([&] {
           reached = Simulation::RunUntil(outside_nodes, stop - now());
           if (!reached) Simulation::RunTo(stop);
         })) {
    Process::LeaveEvent();
    Process* const dead = death->process;
    Blame(*death);
    // Only a node can be restarted after a known failure.
    if (judge_.failed() || dead == nullptr || dead->id().value() > nodes().size() ||
        FindNode(dead->id()) == nullptr || death->oracle == kRunHung)
      EndRun();
    dead->Exit(death->oracle);
  }
  Process::LeaveEvent();
  if (judge_.failed()) EndRun();
  if (reached || stop == end) return reached;
  EndRun();
}

void Sim::Await(const std::string& name, Duration limit, Duration interval,
                const Predicate& condition) {
  Begin();
  if (interval.ns <= 0) Abort("misuse", "Sim::Await needs an interval above 0");
  tally(name).Judged();
  const Instant deadline = now() + limit;
  for (std::string violation; !(violation = condition()).empty(); RunFor(interval)) {
    if (now() >= deadline) Abort(name, violation);
  }
}

void Sim::Abort(std::string name, std::string what) {
  Fail(std::move(name), std::move(what));
  EndRun();
}

void Sim::Do(Client& client, std::function<void(Client&)> operation) {
  Begin();
  const auto done = std::make_shared<bool>();
  client.Spawn([&client, operation, done, number = ++running_->operations_done[client.index()]] {
    client.Perform(number, operation);
    *done = true;
  });
  if (!RunUntil([&] { return *done; }, Seconds(60)))
    Abort("operations end", "an operation of " + client.name() + " has not ended after a minute");
  if (finished_) CheckHistories();  // Run has checked them without this operation.
  if (judge_.failed()) EndRun();
}

void Sim::Inject(const Fault& fault) {
  Begin();
  if (!thorough_) return running_->injector->Begin(fault);
  if (fault.lasts.ns > 0 && !CanLast(fault.kind))
    Die("misuse", "the fault \"" + Describe(fault) + "\" cannot end by itself; leave `lasts` out");
  running_->injector->Add(fault);
}

void Sim::RunWithinBudget(Duration length, absl::FunctionRef<bool()> is_enough) {
  if (options_.event_budget == 0 || plan_.operations.has_value()) return RunFor(length);
  for (const Instant end = now() + length; now() < end && !is_enough();)
    RunFor(std::min(kBudgetCheckEvery, end - now()));
}

void Sim::RunFaultPhase() {
  const bool is_limited =
      !plan_.fault_time.has_value() && SubSeed(seed_, "event budget") % kUnlimitedOneIn != 0;
  RunWithinBudget(std::max(Instant() + running_->fault_time - now(), Duration()), [&] {
    return is_limited && now() >= description_->last_needed_fault + kFaultsActWithin &&
           queue_.dispatched() >= options_.event_budget * 2 / 3;
  });
  running_->fault_time = std::min(running_->fault_time, now() - Instant());
  if (tracing()) Trace("all faults end");
  running_->injector->Heal();
  if (running_->buggify.has_value()) running_->buggify->Stop();
}

void Sim::RunGracePeriod() {
  Workload& workload = *description_->workload;
  const Instant end = now() + workload.BeginGrace(options_.grace);
  const uint64_t enough = queue_.dispatched() + options_.event_budget / 6;
  RunWithinBudget(end - now(),
                  [&] { return workload.HasRecovered() || queue_.dispatched() >= enough; });
  workload.Pause(end);
}

void Sim::RunCalmPhase() {
  Workload& workload = *description_->workload;
  const Instant begin = now();
  workload.ExpectAnswers();
  RunWithinBudget(running_->calm_time, [&] { return workload.HasAnswers(kCalmAnswers); });
  workload.CheckProgress();
  if (thorough_) AwaitRecovery(begin);
  running_->calm_time = now() - begin;
  if (judge_.failed()) EndRun();
}

void Sim::AwaitRecovery(Instant calm_from) {
  const auto exemption = [this](NodeId id) -> const char* {
    if (judge_.known_failure().has_value()) return "the run has continued past a failure";
    return node(id).disk_model().damaged() ? "the node's disk is damaged" : nullptr;
  };
  for (const NodeId id : nodes()) {
    if (FindNode(id) == nullptr) continue;
    const char* const reason = exemption(id);
    reason == nullptr ? tally(kNodesRecover).Judged() : tally(kNodesRecover).Exempt(reason);
  }
  const auto find_violation = [&]() -> std::string {
    for (const NodeId id : nodes()) {
      if (FindNode(id) == nullptr || exemption(id) != nullptr) continue;
      const std::optional<ProcessExit>& exit = last_exit(id);
      if (exit.has_value() && (!running(id) || now() - exit->at < kStableAfter))
        return node(id).name() + " keeps exiting after the faults have ended: " + exit->why;
      if (running(id) && !serving(id))
        return "the main function of " + node(id).name() +
               " has not returned after the faults have ended\nIf it loops on purpose, move the "
               "loop into Node::Spawn.";
    }
    return "";
  };
  running_->calm_time = options_.calm_time + kRecoveryMax;  // The run may fail during the wait.
  for (std::string violation; !(violation = find_violation()).empty(); RunFor(Milliseconds(100))) {
    if (now() >= calm_from + running_->calm_time) return Fail(kNodesRecover, violation);
  }
}

void Sim::Run() {
  Begin();
  RunFaultPhase();
  RunGracePeriod();
  RunCalmPhase();
  description_->workload->Stop();
  const Instant stopped = now();
  for (const NamedPredicate& oracle : description_->after_healing) {
    std::string violation;
    if (!RunUntil([&] { return (violation = Evaluate(oracle)).empty(); },
                  std::max(stopped + oracle.limit - now(), Duration())))
      Fail(oracle.name, violation);
  }
  const auto& steps = description_->steps;
  for (size_t& next = running_->next_step = 0; next < steps.size() && !judge_.failed();)
    steps[next++].run();
  CheckHistories();
  CheckLatencies();
  if (judge_.failed()) EndRun();
  finished_ = true;
}

void Sim::Execute(absl::FunctionRef<void()> body) {
  if (!sometimes_.has_value()) sometimes_.emplace();
  std::optional<CheckGuard> checks_throw;
  if (options_.unwind) checks_throw.emplace();
  const std::optional<Death> death = RunCaught([&] {
    try {
      body();
      if (!finished_) Fail("misuse", "the test has not called sim.Run()");
    } catch (const RunEnded&) {
    } catch (const LastEventReached&) {
    } catch (const CheckFailed& failed) {
      const std::string place =
          failed.node != NodeId() ? "n" + ToString(failed.node) : queue_.NameOf(queue_.running());
      judge_.Fail("check", place + ": " + failed.message, failed.stack);
    } catch (const std::exception& error) {
      Fail("exception", error.what());
    } catch (...) {
      Fail("exception", "something other than a std::exception was thrown");
    }
  });
  Process::LeaveEvent();
  if (death.has_value()) Fail(death->oracle, death->what);
  // The destructors of the machines make no rare choices.
  if (running_ != nullptr && running_->buggify.has_value()) running_->buggify->Stop();
}

std::optional<Death> Sim::RunCaught(absl::FunctionRef<void()> code) {
  if (options_.unwind) return code(), std::nullopt;
  std::optional<Death> death = RunGuarded(code);
  if (death.has_value() && running_ != nullptr) running_->has_died = true;
  return death;
}

std::string Sim::Evaluate(const NamedPredicate& oracle) {
  running_->oracle = oracle.name;
  Tally& counted = tally(oracle.name);
  const uint64_t before = counted.cases();
  std::string violation = oracle.condition();
  if (counted.cases() == before) counted.Judged();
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
  if (const std::optional<Death> death = RunCaught(check)) Blame(*death);
}

void Sim::CheckHistories() {
  for (const auto& history : histories_)
    RunCheck([&] { history->Check(judge_, settings_.recording); });
}

void Sim::CheckLatencies() {
  for (const LatencyBound& bound : description_->latency_bounds) {
    const LatencyVerdict verdict =
        CheckLatencyBound(bound, description_->workload->Totals().requests, now());
    running_->windows[verdict.condition] = verdict.has_requests;
    tally(kLatencyBoundName).JudgedUnless(!verdict.has_requests, "the window has no request");
    if (verdict.violation.empty() || judge_.failed()) continue;
    Fail(kLatencyBoundName, verdict.violation + description_->workload->Blame(verdict.request));
  }
}

void Sim::EndRun() {
  while (running_ != nullptr && running_->next_step < description_->steps.size()) {
    const Description::Step& step = description_->steps[running_->next_step++];
    if (step.is_check) step.run();
  }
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
  const ClientTotals totals = running_ == nullptr ? totals_ : description_->workload->Totals();
  result.answered = totals.answered;
  result.not_done = totals.not_done;
  result.unknown = totals.begun - totals.answered - totals.not_done;
  result.performance = {network_.total().sent, network_.total().bytes, disk_counters().syncs,
                        disk_counters().bytes_written, SummarizeLatencies(totals.requests, now())};
  if (running_ != nullptr) result.conditions = running_->windows;
  if (running_ != nullptr) result.faults = running_->injector->counts();
  for (const FaultKind kind : BuiltInFaultKinds()) {
    if (!Injects(kind)) result.faults.erase(std::string(kind.name()));
  }
  if (running_ != nullptr && running_->own_injector.has_value() && !plan_.faults.has_value()) {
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
  if (finished_) {
    result.conditions.insert(description_->planned.begin(), description_->planned.end());
    for (const auto& [fault, happened] : running_->injector->Added()) {
      const std::string when =
          fault.when.on() ? " when a node " + std::string(fault.when.milestone.name()) : "";
      result.conditions.emplace("the injected " + std::string(fault.kind.name()) + when, true)
          .first->second &= happened;
    }
  }
  if (sometimes_.has_value()) result.sometimes = sometimes_->counts();
  result.counters = counters_;
  result.oracles = judge_.tallies();
  std::erase_if(result.oracles, [](const auto& named) { return named.second.cases() == 0; });
  if (settings_.choices) result.choices = decisions_.made();
  result.trace_log = hash_.log();
  if (paxsim::Trace* const trace = settings_.recording) {
    trace->seed = seed_;
    trace->clients = static_cast<uint32_t>(clients_.size());
    if (running_ != nullptr) description_->recorder->RecordEnd();
    if (result.failure.has_value()) trace->failure.emplace().failure = *result.failure;
  }
  return result;
}

Plan Sim::WrittenOut() const {
  Plan plan = plan_;
  if (running_ == nullptr) return plan;
  plan.faults = running_->injector->plan();
  std::erase_if(*plan.faults,
                [this](const Fault& fault) { return fault.at > Instant() + running_->fault_time; });
  if (options_.event_budget > 0) plan.fault_time = running_->fault_time;
  plan.calm_time = running_->calm_time;
  // Without operations there would never be progress, so a failure of progress keeps them all.
  // A latency bound is a statement about the whole load too.
  const std::string oracle = judge_.failure().value_or(Failure()).oracle;
  if (description_->loops.empty() || oracle == kProgressAfterHealing ||
      oracle == kSomethingAcknowledged || oracle == kLatencyBoundName)
    return plan;
  plan.operations = totals_.operations;
  std::erase_if(*plan.operations, [this](const ListedOperation& operation) {
    return running_->operations_done.contains(operation.client);
  });
  return plan;
}

Counts Sim::BuggifyCounts() const { return buggify() != nullptr ? buggify()->counts() : Counts(); }

const Buggify* Sim::buggify() const {
  return running_ != nullptr && running_->buggify ? &*running_->buggify : nullptr;
}

}  // namespace paxsim
