// Faults that wait for a condition, and the reports and milestones that meet one.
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

bool Meets(const Report& report, const Condition& when);
// Returns true if only reports can meet the condition, and not World::set_on_milestone.
bool NeedsReports(const Condition& when);

class WaitingFaults {
 public:
  // Called when `node` has met the condition of `fault`. It must not call Add.
  using OnMet = absl::AnyInvocable<void(const Fault* fault, NodeId node)>;
  explicit WaitingFaults(OnMet on_met) : on_met_(std::move(on_met)) {}

  // `fault` must outlive this object.
  void Add(const Fault* fault) { waiting_.push_back({fault, fault->when.times}); }
  void Clear() { waiting_.clear(); }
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
