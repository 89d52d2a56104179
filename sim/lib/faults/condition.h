// Holds faults until their trigger condition is met, that is, until a node reaches a given
// milestone (a step such as sending a message or asking for a sync).
#ifndef PAXOSSTORE_SIM_LIB_FAULTS_CONDITION_H_
#define PAXOSSTORE_SIM_LIB_FAULTS_CONDITION_H_

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "sim/lib/faults/fault.h"

namespace paxosstore::sim {

// The fact that a node has reached a milestone. An entry of 0 or an empty object means that the
// action concerns none.
struct MilestoneEvent {
  Milestone milestone;
  NodeId node;
  std::string_view object = {};
  EntryId entry = {};
  Milestone special = {};  // a more specific milestone that is reached too
};
// Returns true if `event` counts towards the condition `when`. REQUIRES: when.on().
bool Matches(const MilestoneEvent& event, const Condition& when);

class WaitingFaults {
 public:
  // A callback that is called when `node` has met the trigger condition of `fault`. It must not
  // call Add.
  using OnMet = absl::AnyInvocable<void(const Fault* fault, NodeId node)>;
  explicit WaitingFaults(OnMet on_met) : on_met_(std::move(on_met)) {}

  // Makes `fault` wait until its condition, Fault::when, is met. `fault` must outlive this object.
  void Add(const Fault* fault) { waiting_.push_back({fault, fault->when.times}); }
  void Clear() { waiting_.clear(); }
  bool empty() const { return waiting_.empty(); }
  // Counts `event` towards the conditions of the waiting faults. Calls OnMet for each fault whose
  // condition is now met, and removes that fault.
  void Count(const MilestoneEvent& event);

 private:
  struct Waiting {
    const Fault* fault;
    uint32_t times;  // how often the condition still has to be met
  };

  OnMet on_met_;
  std::vector<Waiting> waiting_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_FAULTS_CONDITION_H_
