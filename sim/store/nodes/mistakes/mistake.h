// One mistake of the operator while it is in progress: the steps that make and correct mistakes,
// and the oracles that judge the cluster meanwhile. All functions require a fiber of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKE_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKE_H_

#include <paxsim/fault.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/reply.h"
#include "sim/store/library.h"
#include "sim/store/nodes/mistakes/machine_files.h"
#include "sim/store/nodes/operator/operator_desk.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

// The names of the oracles.
ORACLE_PROMISE(kMistakeRefusedName, "mistakes are refused",
               "A node that is set up wrongly serves no data, and a message names the cause.");
ORACLE_PROMISE(kMistakeHarmlessName, "mistakes are harmless",
               "After a mistake of the operator no client gets old or foreign data, and the "
               "cluster recovers once the mistake is corrected.");

class Mistake {
 public:
  // `name` appears in failures. REQUIRES: the cluster has a settled member.
  Mistake(OperatorDesk* desk, std::string name, const Fault& fault);

  OperatorDesk& desk() { return *desk_; }
  NodeCluster& cluster() { return desk_->cluster(); }
  // Returns the node that the mistake concerns: Fault::node if that is a settled member, and
  // otherwise another one.
  NodeId victim() const { return victim_; }
  // Returns the other settled members.
  const std::vector<NodeId>& others() const { return others_; }
  // Returns the name of the key that WriteCounter increments.
  const std::string& key() const { return key_; }
  // Returns a number below `count`. The first call returns Fault::amount % `count`, and later calls
  // continue with the quotient.
  uint32_t Choose(size_t count);

  // --- Steps ---

  MachineFiles FilesOf(NodeId machine) { return MachineFiles::Of(cluster().computer(machine)); }
  // In one event: kills the processes on `machines`, lets `edit` change their files, which it gets
  // in the same order, and starts the machines. So no fault can start a node between these steps.
  // Returns the files as they were before `edit`.
  std::vector<MachineFiles> Reboot(const std::vector<NodeId>& machines,
                                   const std::function<void(std::vector<MachineFiles>&)>& edit);
  // Like Reboot, for one machine.
  MachineFiles Reboot(NodeId machine, const std::function<void(MachineFiles&)>& edit);
  void Kill(NodeId machine);
  // Adds a machine that faults do not hit. From its first Reboot on, it runs the victim's version.
  NodeId AddMachine(const std::string& name);
  // Exchanges the addresses of the victim and `machine`, and returns the victim's new one. This
  // function does not block, so the `edit` of a Reboot may call it.
  std::string ExchangeAddresses(NodeId machine);
  // Ends the process on a machine that is not one of the cluster's, for good.
  void Retire(NodeId machine);
  // Polls `condition` for as long as there are faults, and then briefly. Returns its last result.
  bool AwaitPrecondition(absl::FunctionRef<bool()> condition);
  // Waits until every node has recorded the cluster's bootstrap ids, and `paxosctl health` exits
  // with 0. Returns false if that does not happen soon after the faults.
  bool TryAwaitFounded();
  // Waits until all faults have ended, their connections have timed out, and the cluster is whole.
  void AwaitEndOfFaults();

  // --- Oracles. Those that wait do so for as long as there are faults, and then for a bounded
  // time. ---

  void Fail(const char* oracle, const std::string& what);
  // Returns true if `machine` has logged `words` since its last Reboot. For a machine that was not
  // rebooted, that is since the mistake began.
  bool HasLogged(NodeId machine, const std::string& words);
  // Polls `condition`, and fails the run with `otherwise` if it does not become true.
  void Expect(absl::FunctionRef<bool()> condition, const char* oracle,
              const std::string& otherwise);
  // Expects that `machine` logs `words`.
  void ExpectLog(NodeId machine, const std::string& words);
  // Expects that `paxosctl health` exits with 0, and that no acknowledged increment is lost.
  void ExpectWhole();
  // Increments key() at some member, trying `first` before the others. Returns false if no member
  // acknowledges that.
  bool WriteCounter(NodeId first = {});
  // Reads and increments key() at `machine`, once that serves. Fails the run if a reply is older
  // than an acknowledged increment, or is not a counter. Returns true if there was a reply other
  // than an error.
  bool Probe(NodeId machine);

 private:
  // Judges the reply to a GET, or to an INCR if `added` is 1. Returns false for an error.
  bool JudgeCounter(NodeId machine, const model::Reply& reply, int64_t added);

  OperatorDesk* const desk_;
  const std::string name_;
  uint64_t choices_;  // the digits of Fault::amount that Choose has not used
  NodeId victim_;
  std::vector<NodeId> others_;
  std::string key_;
  // The operator increments a counter under `key_` to detect stale data. This is the largest value
  // of that counter that any node has returned.
  int64_t counter_ = 0;
  // For each machine, the number of the first line of its log that HasLogged searches.
  std::map<NodeId, size_t> first_line_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKE_H_
