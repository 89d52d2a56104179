// Describes one run of a scenario to a Sim, which then goes through its phases. This class has what
// both levels share: the options, the check of the history, and the report.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SCENARIO_RUN_H_
#define PAXOSSTORE_SIM_STORE_RUN_SCENARIO_RUN_H_

#include <paxsim/sim.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/clients/workload/client_cuts.h"
#include "sim/store/clients/workload/lua_clients.h"
#include "sim/store/library.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {

class ScenarioRun : public paxsim::Sim::Workload {
 public:
  // Carries out the run and returns its report. `given` is the scenario before DrawSwarm.
  RunReport Complete(const Scenario& given);
  std::string NameOf(ActorId actor) { return sim_->queue().NameOf(actor); }

 protected:
  // `scenario` is a result of DrawSwarm. It and `options` must outlive the run.
  ScenarioRun(const Scenario& scenario, const RunOptions& options)
      : scenario_(scenario), options_(options) {}
  paxsim::SimSetup Setup() const;
  // Gives `sim` its clients, its faults and its recorder, which may be null. The constructor of a
  // subclass must call this.
  void Attach(paxsim::Sim* sim, StoreInjector* injector, Recorder* recorder, History* history);

  // Adds the phases and checks that follow when the clients have stopped.
  virtual void AddPhases() = 0;
  virtual ClientCounters client_counters() = 0;
  // Adds the counters that only this level has.
  virtual void AddCounters(RunReport* report) = 0;
  // Returns true if disks have lost so much that the store only promises not to be wrong.
  virtual bool HasLostMajority() { return false; }
  // Called last. An override completes the recording, if there is one.
  virtual void Finish() = 0;

  Judge& judge() { return sim_->judge(); }
  bool buggifies() const { return scenario_.buggify.value_or(Ratio{}).numerator > 0; }
  void CheckLinearizability();
  // Returns the list to which the clients append their operations, or null if none is needed.
  std::vector<ScriptedOperation>* OperationLog();
  // Loads the scenario's Lua program, which reports to `judge`. Returns null if there is none.
  LuaClients* LoadLua(Judge* judge);

  const Scenario& scenario_;
  const RunOptions& options_;
  std::vector<ScriptedOperation> operations_;  // The clients record their operations here.
  ClientCuts cuts_;

 private:
  paxsim::ClientTotals Totals() final;
  std::string Blame(size_t request) final;
  void CheckAcknowledged(const Scenario& given);
  void AddConditions(const Scenario& given, RunReport* report);
  RunReport MakeReport();

  std::optional<LuaClients> lua_;
  // The first history that was too hard to check. It does not fail the run.
  std::optional<Failure> undecided_;
  paxsim::Sim* sim_ = nullptr;
  StoreInjector* injector_ = nullptr;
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
