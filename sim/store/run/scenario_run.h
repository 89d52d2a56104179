// One run of a scenario. This class has what both levels share: the passing of time, the tape for
// shrinking, the check of the history, and the report.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SCENARIO_RUN_H_
#define PAXOSSTORE_SIM_STORE_RUN_SCENARIO_RUN_H_

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/lib/faults/injector.h"
#include "sim/lib/kernel/buggify.h"
#include "sim/lib/kernel/sometimes.h"
#include "sim/store/clients/workload/client_cuts.h"
#include "sim/store/clients/workload/lua_clients.h"
#include "sim/store/run/event_budget.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {

class ScenarioRun {
 public:
  virtual ~ScenarioRun() = default;

  // Carries out the run and returns its report. `given` is the scenario before DrawSwarm. REQUIRES:
  // a CheckGuard exists.
  RunReport Complete(const Scenario& given);
  std::string NameOf(ActorId actor) { return simulation_->queue().NameOf(actor); }

 protected:
  // `scenario` is a result of DrawSwarm. It and `options` must outlive the run.
  ScenarioRun(const Scenario& scenario, uint64_t seed, const RunOptions& options)
      : scenario_(scenario), options_(options), budget_(scenario, seed) {}
  // Applies the options and the restrictions of the run to `simulation`. The constructor of a
  // subclass must call this.
  void Attach(Simulation* simulation, Injector* injector, History* history);

  // Runs all phases and the final checks.
  virtual void Execute() = 0;
  // Adds the counters that only this level has, and those of the clients.
  virtual void AddCounters(RunReport* report) = 0;
  // Returns true if disks have lost so much that the store only promises not to be wrong.
  virtual bool HasLostMajority() { return false; }
  // Called last. An override completes the recording, if there is one.
  virtual void Finish() = 0;

  Judge& judge() { return simulation_->judge(); }
  uint64_t events() { return simulation_->queue().dispatched(); }
  // Advances the simulation by `length`. Returns false if the run is over, because it has failed or
  // reached RunOptions::until.
  bool Pass(Duration length);
  // Like Pass, but returns early once `done` is true, if the run has an event budget.
  bool PassUntil(Duration length, absl::FunctionRef<bool()> done);
  // Passes the fault phase. Returns false if the run is over.
  bool PassFaults();
  void CheckLinearizability();
  // Returns the list to which the clients append their operations, or null if none is needed.
  std::vector<ScriptedOperation>* OperationLog();
  // Loads the scenario's Lua program, which reports to `judge`. Returns null if there is none.
  LuaClients* LoadLua(Judge* judge);

  const Scenario& scenario_;
  const RunOptions& options_;
  const EventBudget budget_;
  Duration fault_time_ = scenario_.fault_time;  // The budget may shorten these two phases.
  Duration calm_time_ = scenario_.calm_time;
  std::vector<ScriptedOperation> operations_;  // The clients record their operations here.
  std::optional<Buggify> buggify_;
  ClientCuts cuts_;

 private:
  bool EndedEarly() {
    return judge().failed() || (options_.until && simulation_->now() >= *options_.until);
  }
  // `aborted` is true if a failed CHECK has ended the run.
  std::map<std::string, bool> Conditions(const Scenario& given, bool aborted);
  // Returns true if the run has failed in an oracle that Scenario::may_fail lists.
  bool IsAllowedFailure();
  // Checks the properties that the scenario states for a whole run, and adds their conditions to
  // `report`.
  void CheckStatedProperties(RunReport* report);
  Tape MakeTape();
  void FillReport(RunReport* report);

  SometimesCounter sometimes_;
  std::optional<LuaClients> lua_;
  Simulation* simulation_ = nullptr;
  Injector* injector_ = nullptr;
  History* history_ = nullptr;
};

// These functions create the run of a scenario at Level::kShards and at Level::kNodes.
std::unique_ptr<ScenarioRun> MakeShardRun(const Scenario& scenario, uint64_t seed,
                                          const RunOptions& options);
std::unique_ptr<ScenarioRun> MakeNodeRun(const Scenario& scenario, uint64_t seed,
                                         const RunOptions& options);

// Returns the options of the scenario's cluster, completed from its workload and from `options`.
WorldOptions WorldOptionsOf(const Scenario& scenario, const RunOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SCENARIO_RUN_H_
