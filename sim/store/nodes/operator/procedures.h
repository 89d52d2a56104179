// The procedures of docs/OPERATIONS.md as a workload: turns the requests of a fault plan into
// procedures of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURES_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURES_H_

#include <paxsim/fault.h>

#include <deque>
#include <memory>
#include <span>
#include <string_view>

#include "sim/store/library.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Returns the values that Fault::detail can have in a fault of the kind kProcedure.
std::span<const std::string_view> ProcedureNames();
// Returns the names from which the fault family draws. The swarm itself adds those for TLS.
std::span<const std::string_view> GeneralProcedureNames();

class Procedures {
 public:
  // `desk` must outlive this object. If WorldOptions::old_data_format is set and node 1 has not
  // started yet, that node gets the old version, so that there is something to upgrade.
  explicit Procedures(OperatorDesk* desk);

  // Begins the procedure that `fault` requests. Its kind is kAddMember, kRemoveMember, kMoveSlots,
  // kStopProcess, kReplaceMachine or kProcedure. A request that does not apply when its turn comes
  // is skipped. An unknown name of a procedure fails the run. Changes with Fault::lasts run in
  // pairs, both at once, and are killed after that time.
  void Begin(const Fault& fault);
  // Begins what would disturb the clients' history: restoring the backups, and requested
  // procedures such as `recover`. Call it once, after OperatorDesk::OnHealed and after the clients
  // have ended.
  void RunFinal();

 private:
  struct FinalWork;

  void BeginNamed(const Fault& fault);

  OperatorDesk* const desk_;
  const std::shared_ptr<FinalWork> final_;  // shared with the procedures, which the desk owns
  // The competing changes that no procedure has taken yet. It is shared in the same way.
  const std::shared_ptr<std::deque<Fault>> rivals_ = std::make_shared<std::deque<Fault>>();
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURES_H_
