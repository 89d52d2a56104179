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
  // Schedules the faults of `plan` in the event queue of `world`. The world must outlive the
  // injector, and must run no event after the injector is destroyed.
  Injector(World* world, FaultPlan plan);
  ~Injector();
  Injector(const Injector&) = delete;
  Injector& operator=(const Injector&) = delete;

  // Returns true if the trigger of some planned fault can be seen only in the nodes' reports to the
  // oracles. The caller must then pass every report to Hear.
  bool listens() const;
  // Checks whether a node's report triggers a fault that waits for a condition. Called inside an
  // event of that node.
  void Hear(const Report& report) { waiting_.Hear(report); }
  // Sets the observer that is notified of each fault; null removes it. The observer must stay alive
  // while it is set.
  void set_observer(FaultObserver* observer) { observer_ = observer; }
  // Drops the rest of the plan and ends all faults.
  void Heal();
  // Injects `fault` now. The fault need not be in the plan.
  void Inject(const Fault& fault);
  const FaultCounts& counts() const { return counts_; }
  const FaultPlan& plan() const { return plan_; }
  // Returns the faults of the plan that have a condition which was never met.
  FaultPlan NeverFired() const;
  // Describes a requested membership change that is not complete yet, or returns nullopt if there
  // is none.
  std::optional<std::string> FindUnfinishedChange() const { return operator_.FindUnfinished(); }

 private:
  // A pending crash that happens `delay` after the node reaches the milestone `trigger`.
  struct Armed {
    Milestone trigger = Milestone::kNone;
    Duration delay;  // the time between the trigger and the crash
  };

  void ScheduleNext();
  // Runs `work` after `delay` as an event of the world, unless all faults have ended by then.
  void Later(Duration delay, absl::AnyInvocable<void()> work);
  void OnMet(const Fault* planned, NodeId node);
  // Injects `fault`, and schedules its end if Fault::lasts is set. `again`, if not null, is the
  // planned fault that afterwards waits for its trigger condition once more.
  void Begin(const Fault& fault, const Fault* again);
  void Apply(const Fault& fault);
  // Each of these functions applies `fault` and returns true if the fault belongs to its category
  // (process, members, disk, links). Otherwise it returns false.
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
  std::vector<Armed> armed_;  // each node's pending crash, indexed by node id
  WaitingFaults waiting_;
  std::vector<uint32_t> times_met_;  // how often each planned fault's condition was met
  // Whether Heal was called; work scheduled by Later is then dropped.
  bool healed_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_INJECTOR_H_
