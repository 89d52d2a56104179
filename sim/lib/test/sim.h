// One simulated run of a user's system: its nodes, clients, faults and oracles. A test describes
// them and then calls Run, which goes through these phases:
//
//   1. The faults happen while the clients work.
//   2. All faults end. The clients continue until the system has answered them again.
//   3. The clients stop. The AfterHealing conditions must become true.
//   4. The Finally conditions and the histories are checked.
//
// A test may also drive the run itself, with RunFor, Do, Inject and the functions of Simulation,
// before it calls Run. When the run fails or reaches the end that a replay asks for, the function
// that advances it throws RunEnded, so that the rest of the test is skipped.
#ifndef PAXOSSTORE_SIM_LIB_TEST_SIM_H_
#define PAXOSSTORE_SIM_LIB_TEST_SIM_H_

#include <concepts>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/lib/faults/families.h"
#include "sim/lib/faults/injector.h"
#include "sim/lib/kernel/buggify.h"
#include "sim/lib/process/guard.h"
#include "sim/lib/run/run_result.h"
#include "sim/lib/test/history.h"
#include "sim/lib/test/options.h"
#include "sim/lib/trace/recorder.h"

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

class Sim final : public Simulation {
 public:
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
  // Adds to the counter `name`, which reports show.
  void Count(std::string_view name, uint64_t amount = 1) { counters_[std::string(name)] += amount; }

  // --- Running. The first of these calls starts the nodes, the clients and the faults. ---

  // Runs the remaining phases.
  void Run();
  void RunFor(Duration length) {
    RunUntil([] { return false; }, length);
  }
  void RunTo(Instant deadline) { RunFor(deadline - now()); }
  // Runs until `condition` is true. Returns false if that takes longer than `limit`.
  bool RunUntil(absl::FunctionRef<bool()> condition, Duration limit);
  // Runs until `client` has performed `operation`. Fails the run if that takes more than a minute.
  void Do(Client& client, std::function<void(Client&)> operation);
  // These are the functions of Simulation, except that they begin the run first.
  void Crash(NodeId id) { Begin(), Simulation::Crash(id); }
  void KillProcess(NodeId id) { Begin(), Simulation::KillProcess(id); }
  void Pause(NodeId id) { Begin(), Simulation::Pause(id); }
  void Start(NodeId id) { Begin(), Simulation::Start(id); }
  void Restart(NodeId id) { Begin(), Simulation::Restart(id); }
  // Injects `fault` now, and ends it after Fault::lasts if that is set.
  void Inject(const Fault& fault);

  // --- Results ---

  // Returns true if Run has returned.
  bool finished() const { return finished_; }
  RunResult Result();
  // Returns the faults and operations of the run so far, with which the same seed repeats it.
  Plan WrittenOut() const;

 private:
  struct Oracle {
    std::string name;
    Predicate condition;
    Duration limit = {};
  };
  struct Description;
  struct Running;

  std::vector<NodeId> AddNodes(uint32_t count, std::function<void(Node&)> main);
  void AddFaults(std::vector<FaultFamily> families, bool is_swarm, Duration time,
                 FaultLimits limits);
  // Returns the description of the run. `what` names the caller, for the error if the run has
  // begun.
  Description& Describe(const char* what);
  void Begin();
  void RunClient(Client& client, const std::function<void(Client&)>& operation, Duration think);
  void RunCalmPhase();
  void CheckHistories();
  void CheckLatencies();
  // Returns the violation that `oracle` finds, or "".
  std::string Evaluate(const Oracle& oracle);
  // Fails the run because of `death`, and names the process or the oracle that has died.
  void Blame(const Death& death);
  // Runs `check`, and fails the run if it dies.
  void RunCheck(absl::FunctionRef<void()> check);
  [[noreturn]] void EndRun();
  void OnSend(NodeId from, paxosstore::ShardId shard, NodeId to, const Frame& frame) override;
  void OnEventEnded() override;

  const Options options_;
  const Plan plan_;
  const RunSettings settings_;
  Sim* const previous_;
  SometimesCounter sometimes_;
  Counts counters_;
  ClientTotals totals_;
  std::vector<std::unique_ptr<HistoryBase>> histories_;
  const std::unique_ptr<Description> description_;
  std::vector<std::unique_ptr<Node>>
      machines_;                      // the nodes and then the clients, indexed by id - 1
  std::unique_ptr<Running> running_;  // null until the run begins
  bool finished_ = false;
};

// The name of the oracle of Options::require_progress.
inline constexpr char kProgressAfterHealing[] = "progress after healing";

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TEST_SIM_H_
