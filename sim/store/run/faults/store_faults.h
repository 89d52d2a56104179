// The kinds of faults that PaxosStore adds to the built-in ones, as far as code outside
// fault_table.cc names them.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_FAULTS_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_FAULTS_H_

#include <paxsim/fault.h>

#include <string>

#include "core/cluster/member_change.h"
#include "sim/store/library.h"
#include "sim/store/shards/store_milestones.h"

namespace paxosstore::sim {

// How much of a node runs in the simulator.
enum class Level : uint8_t {
  // Only the shards run. Clients call them directly, and oracles see every message and disk write.
  kShards,
  // The programs paxosstored and paxosctl run. Clients speak RESP, and oracles see what they see.
  kNodes,
};

namespace faults {
// The process finishes its requests and exits (sim/store/shards/planned_stops.h).
inline constexpr FaultKind kStopProcess("stop process", FaultKind::kEndedByRestart);
// The node stops and gets a new machine with an empty disk. The old disk is kept for
// kReturnOldMachine.
inline constexpr FaultKind kReplaceMachine("replace machine", FaultKind::kUndetectable);
// The node stops, and gets back the disk it had before kReplaceMachine.
inline constexpr FaultKind kReturnOldMachine("return old machine", FaultKind::kUndetectable);

// The node stops and restarts with its other binary, such as an older version, if it has one
// (sim/store/shards/guest).
inline constexpr FaultKind kExchangeBuild("exchange build");

// The node's work takes `amount` times its declared cost (core/base/cost.h). Zero ends the fault.
inline constexpr FaultKind kSlowProcessor("slow processor");

// The clients 1 to `amount` cannot reach the node. Zero ends the fault.
inline constexpr FaultKind kCutClients("cut clients", FaultKind::kEndsItself);

// --- Membership changes. A simulated operator repeats the request until the change is done, or
// gives up after Fault::lasts (sim/store/shards/operator.h). ---

// The node joins the cluster.
inline constexpr FaultKind kAddMember("add member", FaultKind::kEndsItself);
// The node leaves the cluster.
inline constexpr FaultKind kRemoveMember("remove member", FaultKind::kEndsItself);
// The hash slots of group number `amount` (or kAllSlots) move to the node and to `nodes`. Each
// of these nodes takes them over from a node in its own zone.
inline constexpr FaultKind kMoveSlots("move slots", FaultKind::kEndsItself);
// The operator requests one step of a membership change (Fault::detail, see NameOfStep) for the
// node and the slot group number `amount`, whether or not that step is legal.
inline constexpr FaultKind kAskChange("ask for a change", FaultKind::kEndsItself);
// --- These kinds need whole nodes. Fault::detail names what happens, and Fault::amount selects
// among its variants. ---

// The operator follows a procedure of docs/OPERATIONS.md (sim/store/nodes/operator).
inline constexpr FaultKind kProcedure("run procedure", FaultKind::kEndsItself);
// The operator makes a mistake, and later corrects it (sim/store/nodes/mistakes).
inline constexpr FaultKind kMistake("make mistake", FaultKind::kEndsItself);

}  // namespace faults

// Returns true for the kinds that make the simulated operator change the members or move slots.
inline bool ChangesMembers(FaultKind kind) {
  return kind == faults::kAddMember || kind == faults::kRemoveMember ||
         kind == faults::kMoveSlots || kind == faults::kAskChange;
}

// Returns "add", "remove" or "release": the Fault::detail of a kAskChange that requests this step.
inline std::string NameOfStep(MemberChange::Kind step) {
  if (step == MemberChange::Kind::kAdd) return "add";
  return step == MemberChange::Kind::kRemove ? "remove" : "release";
}

// Returns the step that a fault of the kind kAskChange requests.
inline MemberChange::Kind StepOf(const Fault& fault) {
  if (fault.detail == "remove") return MemberChange::Kind::kRemove;
  return fault.detail == "release" ? MemberChange::Kind::kRelease : MemberChange::Kind::kAdd;
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_FAULTS_H_
