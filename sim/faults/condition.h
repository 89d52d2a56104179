// Holds faults until their trigger condition is met, that is, until a node reaches a given
// milestone (a step such as sending a message or storing a promise).
#ifndef PAXOSSTORE_SIM_FAULTS_CONDITION_H_
#define PAXOSSTORE_SIM_FAULTS_CONDITION_H_

#include <cstdint>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "sim/faults/fault.h"
#include "sim/store/oracles/report.h"

namespace paxosstore::sim {

// Returns true if `report` shows the milestone that `when` waits for, with a matching node, object
// and entry.
bool Meets(const Report& report, const Condition& when);
// Returns true if the milestone that `when` waits for can be seen only in the nodes' reports to the
// oracles, and not through World::set_on_milestone.
bool NeedsReports(const Condition& when);

class WaitingFaults {
 public:
  // A callback that is called when `node` has met the trigger condition of `fault`. It must not
  // call Add.
  using OnMet = absl::AnyInvocable<void(const Fault* fault, NodeId node)>;
  explicit WaitingFaults(OnMet on_met) : on_met_(std::move(on_met)) {}

  // Makes `fault` wait until its condition, Fault::when, is met. `fault` must outlive this object.
  void Add(const Fault* fault) { waiting_.push_back({fault, fault->when.times}); }
  void Clear() { waiting_.clear(); }
  // Counts a report or a milestone towards the conditions of the waiting faults. Calls OnMet for
  // each fault whose condition is now met, and removes that fault.
  void Hear(const Report& report);
  void Hear(NodeId node, Milestone milestone);

 private:
  struct Waiting {
    const Fault* fault;
    uint32_t times;  // how often the condition still has to be met
  };
  void Count(NodeId node, absl::FunctionRef<bool(const Condition&)> is_met);

  OnMet on_met_;
  std::vector<Waiting> waiting_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_CONDITION_H_
