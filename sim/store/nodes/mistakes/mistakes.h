// Operators' mistakes as faults. Each must be harmless, or be refused with a message that names the
// cause; README.md lists them.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKES_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKES_H_

#include <paxsim/fault.h>

#include <optional>
#include <span>
#include <string_view>

#include "sim/store/library.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// The name of the mistake that applies only at the start of a run, before any two nodes have met.
inline constexpr std::string_view kInterruptedFounding = "interrupted founding";
// The name of the mistake that applies only to a cluster of more than three members.
inline constexpr std::string_view kRemovedMachine = "removed machine";

// Returns the names of all mistakes.
std::span<const std::string_view> MistakeNames();
// Returns the names from which the fault family draws. The swarm itself adds the one for TLS.
std::span<const std::string_view> GeneralMistakeNames();

class Mistakes {
 public:
  // `desk` must outlive this object, and must start no procedure after its destruction.
  explicit Mistakes(OperatorDesk* desk) : desk_(desk) {}

  // Begins the mistake that Fault::detail names as an exclusive procedure of the desk. For a fault
  // of the kind kWipeDisk, the node loses its data directory or that of one shard instead.
  // Fault::node is the node concerned, and Fault::amount selects a variant. A mistake that does not
  // apply when its turn comes is skipped, and the others are counted in ClusterStatus::completed.
  // REQUIRES: the name is one of MistakeNames().
  void Begin(const Fault& fault);
  // Call this after OperatorDesk::OnHealed, which drops the procedures that wait for their turn. If
  // no named mistake has had its turn, the first one is made without faults.
  void OnHealed();

 private:
  OperatorDesk* const desk_;
  // The first mistake with a name other than kInterruptedFounding, and whether it has had its turn.
  std::optional<Fault> first_;
  bool has_had_turn_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MISTAKES_H_
