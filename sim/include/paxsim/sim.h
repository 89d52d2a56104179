// One simulated run of a user's system: its nodes, clients, faults and oracles. A test describes
// them and then calls Run, which goes through these phases:
//
//   1. The faults happen while the clients work.
//   2. All faults end, and the system has Options::grace to recover.
//   3. In the calm phase, the clients continue until the system has answered them again.
//   4. The clients stop. The AfterHealing conditions must become true.
//   5. The steps of Then, ThenCheck and Finally run, in the order of these calls.
//   6. The histories and the latencies are checked.
//
// A test may also drive the run itself, with RunFor, Do, Inject and the functions of Simulation,
// before it calls Run. When the run fails or reaches the end that a replay asks for, the function
// that advances it throws RunEnded, so that the rest of the test is skipped.
#ifndef PAXSIM_SIM_H_
#define PAXSIM_SIM_H_

#include <paxsim/buggify.h>
#include <paxsim/detail/guard.h>
#include <paxsim/families.h>
#include <paxsim/history.h>
#include <paxsim/injector.h>
#include <paxsim/options.h>
#include <paxsim/recorder.h>
#include <paxsim/run_result.h>

#include <concepts>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <vector>

namespace paxsim {

// what() describes the failure, if there is one.
struct RunEnded : std::runtime_error {
  using runtime_error::runtime_error;
};

// A list of fault families of which each seed uses a random subset, at random rates (DrawSwarmOf).
struct Swarm : std::vector<FaultFamily> {
  using vector::vector;
};

// A condition for an oracle. It wraps a function that returns true or an empty string if all is
// well, and otherwise false or a description of the violation.
class Predicate {
 public:
  template <typename Function>
  Predicate(Function function)  // NOLINT(google-explicit-constructor)
      : check_([function]() mutable -> std::string {
          if constexpr (std::is_same_v<decltype(function()), bool>) {
            return function() ? "" : "the condition is false";
          } else {
            return function();
          }
        }) {}
  std::string operator()() const { return check_(); }

 private:
  std::function<std::string()> check_;
};

// The arguments that a subclass of Sim passes to the constructor of Sim.
struct SimSetup {
  Options options = {};
  Plan plan = {};
  RunSettings settings = {};
};

class Sim : public Simulation {
 public:
  class Workload;

  explicit Sim(uint64_t seed, Options options = {}, Plan plan = {}, RunSettings settings = {});
  ~Sim() override;
  // Returns the newest Sim that exists, or null.
  static Sim* Current();

  // --- The system. Add all nodes first, and everything before the run begins. ---

  // Adds `count` nodes and returns their ids, which continue from 1. Each start of a node, also
  // after a crash, calls `main(Node&)` on a fiber. It may block, and should return once the node is
  // ready. If it returns a std::unique_ptr<T>, the object lives until the process ends, and Find<T>
  // returns it.
  template <typename Main>
  std::vector<NodeId> Nodes(uint32_t count, Main main) {
    return AddNodes(count, [main](Node& node) mutable {
      if constexpr (std::is_void_v<decltype(main(node))>) {
        main(node);
      } else {
        node.Keep(main(node));
      }
    });
  }
  // Adds `count` nodes whose program is the construction of a Server(Node&).
  template <typename Server>
  std::vector<NodeId> Nodes(uint32_t count) {
    return AddNodes(count, [](Node& node) { node.Make<Server>(node); });
  }
  // Adds a node whose machine is a T(Simulation*, NodeId, arguments...), and returns the machine. T
  // is a Computer, which runs whole programs, or your own subclass of Host.
  template <typename T, typename... Arguments>
  T& AddMachine(Arguments&&... arguments) {
    return Make<T>(this, NewNode("AddMachine"), std::forward<Arguments>(arguments)...);
  }
  // Creates an object that lives as long as this Sim. Use it for a workload, an injector or a
  // recorder, because Result uses them after the test's local variables have been destroyed.
  template <typename T, typename... Arguments>
  T& Make(Arguments&&... arguments) {
    objects_.push_back(std::make_shared<T>(std::forward<Arguments>(arguments)...));
    return *static_cast<T*>(objects_.back().get());
  }
  // Returns a machine that Nodes, Clients or AddClient has added.
  Node& node(NodeId id);
  // Returns the T of the node's running process, or null while the node is down or starting.
  template <typename T>
  T* Find(NodeId id) {
    return node(id).serves() ? node(id).Find<T>() : nullptr;
  }
  // Adds `count` clients. Each calls `operation` again and again on a fiber, with a random pause
  // before each call whose mean is `think`. Shrinking removes single calls.
  void Clients(uint32_t count, std::function<void(Client&)> operation,
               Duration think = Milliseconds(50));
  // Adds a client that performs only what Do gives it. This may be called during
  // the run.
  Client& AddClient();
  // Makes `workload` drive the clients of the run. It replaces the other overload of Clients.
  void Clients(Workload* workload);
  // Makes `recorder` fill RunSettings::recording, for a system that knows more about its messages.
  void RecordWith(Recorder* recorder);

  // --- Faults ---

  // Makes the first phase last for `time` (otherwise 10 s), with random faults of these families. A
  // rate that leaves FaultRate::every out has that of kDefaultFaultRate.
  void Faults(std::vector<FaultFamily> families, Duration time = Seconds(10),
              FaultLimits limits = {}) {
    AddFaults(std::move(families), /*is_swarm=*/false, time, limits);
  }
  void Faults(const std::same_as<Swarm> auto& swarm, Duration time = Seconds(10),
              FaultLimits limits = {}) {
    AddFaults(swarm, /*is_swarm=*/true, time, limits);
  }
  // Makes the first phase last for `time`, with the faults of `injector` instead of any others. The
  // event budget leaves time for the faults in `needed`.
  void FaultsFrom(Injector* injector, Duration time, const FaultPlan& needed = {});
  // Makes `handler` carry out the faults of a kind that the test defines; see FaultsOfKind. The
  // handler runs between the events of the nodes. It can give a node work with Process::Spawn.
  void OnFault(FaultKind kind, std::function<void(const Fault&)> handler);

  // --- Oracles. They run outside the nodes, and may look at all of them, but must not block.
  // `name` states the promise, such as "one leader a term". ---

  // Checks `condition` after every event.
  void Always(std::string name, Predicate condition);
  // Checks that `condition` becomes true at most `limit` after the clients have stopped.
  void AfterHealing(std::string name, Duration limit, Predicate condition);
  // Checks `condition` at the end of the run.
  void Finally(std::string name, Predicate condition);
  // Checks at the end of the run that the recorded requests of the clients have kept `bound`, such
  // as {.share = {99, 100}, .within = Milliseconds(50)}.
  void Latency(const LatencyBound& bound);
  // Returns a new history that is checked against Model at the end of the run. Use one for each
  // independent object, with its name.
  template <typename Model>
  History<Model>& Linearizable(std::string name = "") {
    return static_cast<History<Model>&>(
        *histories_.emplace_back(std::make_unique<History<Model>>(std::move(name))));
  }
  // Fails the run at the end of the current event. Any code may call this.
  void Fail(std::string name, std::string what) { judge_.Fail(std::move(name), std::move(what)); }
  // Returns the tally of the oracle `name`, in which code that reports to Fail counts its judged
  // and exempt cases. For the oracles above, each evaluation counts as one judged case, unless the
  // condition itself has counted something.
  Tally& tally(std::string_view name) { return judge_.tally(name); }
  // Adds to the counter `name`, which reports show.
  void Count(std::string_view name, uint64_t amount = 1) { counters_[std::string(name)] += amount; }

  // --- Further phases, which follow when the clients have stopped ---

  // Adds a phase. It may inject faults and advance the run.
  void Then(std::function<void()> phase);
  // Adds a check of what has happened so far, which reports to Fail and must not advance the run.
  // Like the check of a history, it also runs if the run is stopped earlier, as shrinking does.
  void ThenCheck(std::function<void()> check);

  // --- Running. The first of these calls starts the nodes, the clients and the faults. ---

  // Runs the remaining phases.
  void Run();
  void RunFor(Duration length) {
    RunUntil([] { return false; }, length);
  }
  void RunTo(Instant deadline) { RunFor(deadline - now()); }
  // Runs until `condition` is true. Returns false if that takes longer than `limit`.
  bool RunUntil(absl::FunctionRef<bool()> condition, Duration limit);
  // Runs until `condition` is true, which is evaluated only once in each `interval`. If that takes
  // longer than `limit`, aborts the run in the name of the oracle `name`.
  void Await(const std::string& name, Duration limit, Duration interval,
             const Predicate& condition);
  // Calls Fail and ends the run, even if it should continue past this failure. REQUIRES: the
  // caller is the test or a phase, not a node or an oracle.
  [[noreturn]] void Abort(std::string name, std::string what);
  // Runs until `client` has performed `operation`. Fails the run if that takes more than a minute.
  void Do(Client& client, std::function<void(Client&)> operation);
  // These are the functions of Simulation, except that they begin the run first.
  void Crash(NodeId id) { BeginIfOwner(), Simulation::Crash(id); }
  void KillProcess(NodeId id) { BeginIfOwner(), Simulation::KillProcess(id); }
  void Pause(NodeId id) { BeginIfOwner(), Simulation::Pause(id); }
  void Start(NodeId id) { BeginIfOwner(), Simulation::Start(id); }
  void Restart(NodeId id) { BeginIfOwner(), Simulation::Restart(id); }
  // Injects `fault` now, and ends it after Fault::lasts if that is set. With Options::thorough, the
  // fault first waits for Fault::at and Fault::when, if it has them.
  void Inject(const Fault& fault);

  // --- Results ---

  // Calls `body`, which must call Run. Execute returns normally however the run ends, and turns a
  // crash in `body` into a failure. PAXSIM_TEST calls this function.
  void Execute(absl::FunctionRef<void()> body);
  // Returns true if Run has returned.
  bool finished() const { return finished_; }
  RunResult Result();
  // Returns the faults and operations of the run so far, with which the same seed repeats it.
  Plan WrittenOut() const;
  // Returns how often each buggify point has fired.
  Counts BuggifyCounts() const;
  // Returns the buggify points of the run, or null if it has not begun or activates none.
  const Buggify* buggify() const;

 protected:
  // A subclass may call AddNode and own the hosts. `link` and `disk` replace the latencies and the
  // disk profile of the options.
  Sim(uint64_t seed, const LinkOptions& link, const DiskOptions& disk, SimSetup setup);
  void OnSend(NodeId from, ShardNumber shard, NodeId to, const Frame& frame) override;
  // An override must call this function.
  void OnEventEnded() override;

 private:
  struct NamedPredicate {
    std::string name;
    Predicate condition;
    Duration limit = {};
  };
  struct Description;
  struct Running;
  class FiberClients;

  NodeId NewNode(const char* what);
  Node* FindNode(NodeId id);
  std::vector<NodeId> AddNodes(uint32_t count, std::function<void(Node&)> main);
  void AddFaults(std::vector<FaultFamily> families, bool is_swarm, Duration time,
                 FaultLimits limits);
  // Returns the description of the run. `what` names the caller, for the error if the run has
  // begun.
  Description& DescriptionFor(const char* what);
  void Begin();
  // A subclass that owns all hosts may also start and stop them outside a run.
  void BeginIfOwner();
  FaultPlan PlanFamilies();
  // Runs for `length`. With an event budget, returns as soon as `is_enough` is true.
  void RunWithinBudget(Duration length, absl::FunctionRef<bool()> is_enough);
  void RunFaultPhase();
  void RunGracePeriod();
  void RunCalmPhase();
  // Checks the oracle kNodesRecover. The calm phase has begun at `calm_from`.
  void AwaitRecovery(Instant calm_from);
  void CheckHistories();
  void CheckLatencies();
  // Returns the violation that `oracle` finds, or "".
  std::string Evaluate(const NamedPredicate& oracle);
  // Fails the run because of `death`, and names the process or the oracle that has died.
  void Blame(const Death& death);
  // Runs `code` under RunGuarded, or directly if Options::unwind is set.
  std::optional<Death> RunCaught(absl::FunctionRef<void()> code);
  // Runs `check`, and fails the run if it dies.
  void RunCheck(absl::FunctionRef<void()> check);
  [[noreturn]] void EndRun();

  const Options options_;
  const Plan plan_;
  const RunSettings settings_;
  Sim* const previous_;
  std::optional<SometimesCounter> sometimes_;  // counts from Execute or the first event on
  Counts counters_;
  ClientTotals totals_;
  std::vector<std::unique_ptr<HistoryBase>> histories_;
  const std::unique_ptr<Description> description_;
  std::vector<std::unique_ptr<Node>> machines_;  // the nodes, followed by the clients
  std::vector<Client*> clients_;
  std::vector<std::shared_ptr<void>> objects_;  // the objects that Make has created
  std::unique_ptr<Running> running_;            // null until the run begins
  bool finished_ = false;
};

// The clients of a run, for a system whose clients Sim::Clients cannot describe. Sim::Run calls
// these functions in this order. Pause, CheckProgress and Stop may advance the run.
class Sim::Workload {
 public:
  virtual ~Workload() = default;
  // Starts the clients. The nodes have just been started.
  virtual void Start() = 0;
  // Returns the length of the grace period, which begins now. `grace` is Options::grace.
  virtual Duration BeginGrace(Duration grace) { return grace; }
  // Returns true if a run with an event budget needs no more load in its grace period.
  virtual bool HasRecovered() { return false; }
  // Pauses the clients, and advances the run until the system must answer again. `end` is the end
  // of the grace period. It lies in the future only if the run has an event budget.
  virtual void Pause(Instant end) = 0;
  // Resumes the clients for the calm phase.
  virtual void ExpectAnswers() = 0;
  // Returns true if the calm phase has had `count` answers for each client.
  virtual bool HasAnswers(uint32_t count) = 0;
  // Fails the run if the system has not answered in the calm phase.
  virtual void CheckProgress() {}
  // Keeps the clients from beginning operations, and waits for the open ones.
  virtual void Stop() = 0;
  // Returns the counts and the requests so far. This may be called at any time.
  virtual ClientTotals Totals() = 0;
  // Returns further lines for the failure message of a latency bound. `request` is the index in
  // ClientTotals::requests of the request that has exceeded the bound.
  virtual std::string Blame(size_t /*request*/) { return ""; }
};

// The name of the oracle of Options::require_progress.
inline constexpr char kProgressAfterHealing[] = "progress after healing";
// The name of an oracle of Options::thorough. At most 30 s after Options::calm_time, the main
// function of each node must have returned, and its last Exit must be 10 s ago. A node is exempt if
// a fault has damaged its data, and all are once the run has continued past a failure.
inline constexpr char kNodesRecover[] = "nodes recover";

// Prints a warning if `options` leave `thorough` out, once for each name of a test. An empty name
// stands for a test that has none, and gets a warning only if it is the first.
void WarnUnlessThoroughIsSet(const Options& options, const std::string& test);

}  // namespace paxsim

#endif  // PAXSIM_SIM_H_
