// Carries out a fault plan on a world, and counts the faults.
#ifndef PAXOSSTORE_SIM_FAULTS_INJECTOR_H_
#define PAXOSSTORE_SIM_FAULTS_INJECTOR_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/faults/condition.h"
#include "sim/faults/diagnosis.h"
#include "sim/faults/fault.h"
#include "sim/faults/fault_observer.h"
#include "sim/oracles/report.h"
#include "sim/world/operator.h"
#include "sim/world/planned_stops.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

using FaultCounts = std::array<uint64_t, kFaultKinds>;

class Injector {
 public:
  // Schedules the plan. The world must outlive the injector. No event may run after the injector is
  // gone.
  Injector(World* world, FaultPlan plan);
  ~Injector();
  Injector(const Injector&) = delete;
  Injector& operator=(const Injector&) = delete;

  // Whether some fault waits for a milestone that only reports show. Then Hear must get all
  // reports.
  bool listens() const;
  // Called inside an event of a node.
  void Hear(const Report& report) { waiting_.Hear(report); }
  // Null, or it must outlive its use here.
  void set_observer(FaultObserver* observer) { observer_ = observer; }
  // Drops the rest of the plan and ends all faults.
  void Heal();
  // Carries out one fault now. It need not be in the plan.
  void Strike(const Fault& fault);
  const FaultCounts& counts() const { return counts_; }
  const FaultPlan& plan() const { return plan_; }
  // Returns the faults of the plan that have a condition which was never met.
  FaultPlan NeverFired() const;
  std::optional<std::string> FindUnfinishedChange() const { return operator_.FindUnfinished(); }

 private:
  // A crash that waits for its trigger.
  struct Armed {
    Milestone trigger = Milestone::kNone;
    Duration delay;  // after the trigger
  };

  void ScheduleNext();
  // Runs `work` after `delay` as an event of the world, unless all faults have ended by then.
  void Later(Duration delay, absl::AnyInvocable<void()> work);
  void OnMet(const Fault* planned, NodeId node);
  // Carries out the fault and schedules its end. If `again` is not null, that fault of the plan
  // then waits for its condition once more.
  void Begin(const Fault& fault, const Fault* again);
  void Apply(const Fault& fault);
  // Each returns false if the fault is not of its kind.
  bool ApplyToProcess(const Fault& fault);
  bool ApplyToMembers(const Fault& fault);
  bool ApplyToDisk(const Fault& fault);
  bool ApplyToLinks(const Fault& fault);
  void ApplyToNetwork(const Fault& fault);
  // The nodes at the other ends of the links.
  std::vector<NodeId> NodesOf(const Fault& fault) const;
  void SlowDisk(const Fault& fault);
  void OnMilestone(NodeId node, Milestone milestone);

  World* const world_;
  const FaultPlan plan_;
  Diagnosis diagnosis_{world_};
  Operator operator_{world_};
  PlannedStops stops_{world_};
  size_t next_ = 0;
  TimerId timer_;
  FaultCounts counts_{};
  FaultObserver* observer_ = nullptr;
  std::vector<Armed> armed_;  // by node
  WaitingFaults waiting_;
  std::vector<uint32_t> times_met_;  // for each fault of the plan
  bool healed_ = false;              // later parts of current faults have no effect
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_INJECTOR_H_
