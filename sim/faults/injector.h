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
#include "sim/store/oracles/report.h"
#include "sim/store/world/operator.h"
#include "sim/store/world/planned_stops.h"
#include "sim/store/world/world.h"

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

  // Whether some fault waits for a milestone that only reports show. If so, every report must be
  // passed to Hear.
  bool listens() const;
  // Called inside an event of a node.
  void Hear(const Report& report) { waiting_.Hear(report); }
  // `observer` may be null. Otherwise it must stay alive while it is set.
  void set_observer(FaultObserver* observer) { observer_ = observer; }
  // Drops the rest of the plan and ends all faults.
  void Heal();
  // Injects one fault now. It need not be in the plan.
  void Inject(const Fault& fault);
  const FaultCounts& counts() const { return counts_; }
  const FaultPlan& plan() const { return plan_; }
  // Returns the faults of the plan that have a condition which was never met.
  FaultPlan NeverFired() const;
  std::optional<std::string> FindUnfinishedChange() const { return operator_.FindUnfinished(); }

 private:
  // A crash that waits for its trigger.
  struct Armed {
    Milestone trigger = Milestone::kNone;
    Duration delay;  // the time between the trigger and the crash
  };

  void ScheduleNext();
  // Runs `work` after `delay` as an event of the world, unless all faults have ended by then.
  void Later(Duration delay, absl::AnyInvocable<void()> work);
  void OnMet(const Fault* planned, NodeId node);
  // Injects the fault and schedules its end. If `again` is not null, that fault of the plan then
  // waits for its condition once more.
  void Begin(const Fault& fault, const Fault* again);
  void Apply(const Fault& fault);
  // Each returns false if the fault is not of its kind.
  bool ApplyToProcess(const Fault& fault);
  bool ApplyToMembers(const Fault& fault);
  bool ApplyToDisk(const Fault& fault);
  bool ApplyToLinks(const Fault& fault);
  void ApplyToNetwork(const Fault& fault);
  // Returns the nodes in Fault::nodes, except Fault::node.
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
  std::vector<uint32_t> times_met_;  // how often each planned fault's condition was met
  bool healed_ = false;              // once set, work scheduled by Later is dropped
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_INJECTOR_H_
