// Carries out a fault plan on a simulation, and counts the faults.
#ifndef PAXSIM_INJECTOR_H_
#define PAXSIM_INJECTOR_H_

#include <paxsim/counts.h>
#include <paxsim/fault.h>
#include <paxsim/simulation.h>

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"

namespace paxsim {

// Holds faults until their trigger condition is met, that is, until a node reaches a given
// milestone (a step such as sending a message or asking for a sync).

// The fact that a node has reached a milestone. An entry of 0 or an empty object means that the
// action concerns none.
struct MilestoneEvent {
  Milestone milestone;
  NodeId node;
  std::string_view object = {};
  EntryNumber entry = {};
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

class Injector {
 public:
  // Schedules the faults of `plan` in the event queue of `simulation`, which must outlive the
  // injector, and must run no event after the injector is destroyed.
  Injector(Simulation* simulation, FaultPlan plan);
  virtual ~Injector();
  Injector(const Injector&) = delete;
  Injector& operator=(const Injector&) = delete;

  // Makes `handler` carry out the faults of this kind. For a built-in kind, it replaces the usual
  // effect.
  using Handler = absl::AnyInvocable<void(const Fault&)>;
  void Handle(FaultKind kind, Handler handler) { handlers_[kind] = std::move(handler); }
  // Returns true if some fault is waiting for its condition.
  bool waits() const { return !waiting_.empty(); }
  // Triggers the faults that wait for `event`. Simulation::Reach has the same effect for a
  // milestone without an object.
  void OnMilestone(const MilestoneEvent& event);
  // Sets the observer that is notified of each fault; null removes it. The observer must stay alive
  // while it is set.
  void set_observer(FaultObserver* observer) { observer_ = observer; }
  // Drops the rest of the plan and ends all faults.
  void Heal();
  // Injects `fault` now, without its end. The fault need not be in the plan.
  void Inject(const Fault& fault);
  // Injects `fault` now, and ends it after Fault::lasts if that is set.
  void Begin(const Fault& fault) { Begin(fault, nullptr); }
  // Treats `fault` like one of the plan: it waits for Fault::at, unless that has passed, and then
  // for Fault::when. plan() does not list it.
  void Add(const Fault& fault);
  // Returns the faults passed to Add that had to wait, and for each whether its wait has ended.
  std::vector<std::pair<Fault, bool>> Added() const;
  // Returns how many events of each kind have been injected.
  const Counts& counts() const { return counts_; }
  const FaultPlan& plan() const { return plan_; }
  // Returns the faults of the plan that have a condition which was never met.
  FaultPlan NeverFired() const;

 protected:
  // Called after each fault has taken effect.
  virtual void OnApplied(const Fault&) {}
  // Ends all faults of the simulation, as the last step of Heal.
  virtual void EndFaults() { simulation_->HealAll(); }
  // Returns the nodes in Fault::nodes, except Fault::node.
  std::vector<NodeId> NodesOf(const Fault& fault) const;

 private:
  // A pending crash that happens `delay` after the node reaches the milestone `trigger`.
  struct Armed {
    Milestone trigger;
    Duration delay;  // the time between the trigger and the crash
  };

  // Returns the machines of a set such as Fault::clients.
  std::vector<NodeId> ClientsIn(uint32_t clients) const;
  void ScheduleNext();
  // Runs `work` after `delay` as an event of the simulator, unless all faults have ended by then.
  void Later(Duration delay, absl::AnyInvocable<void()> work);
  void OnMet(const Fault* planned, NodeId node);
  // Injects `fault`, and schedules its end if Fault::lasts is set. `again`, if not null, is the
  // planned fault that afterwards waits for its trigger condition once more.
  void Begin(const Fault& fault, const Fault* again);
  void Apply(const Fault& fault);
  // Each of these functions applies `fault` and returns true if the fault belongs to its category
  // (process, disk, links). Otherwise it returns false.
  bool ApplyToProcess(const Fault& fault);
  bool ApplyToDisk(const Fault& fault);
  bool ApplyToLinks(const Fault& fault);
  void ApplyToNetwork(const Fault& fault);
  void SlowDisk(const Fault& fault);

  Simulation* const simulation_;
  const FaultPlan plan_;
  std::map<uint64_t, Handler> handlers_;  // keyed by the hash of the kind
  size_t next_ = 0;
  TimerId timer_;
  Counts counts_;
  FaultObserver* observer_ = nullptr;
  std::vector<Armed> armed_;  // each node's pending crash, indexed by node id
  WaitingFaults waiting_;
  std::deque<Fault> added_;
  // How often the condition of each fault has been met, if at all. The map is never iterated.
  std::map<const Fault*, uint32_t> times_met_;
  // Whether Heal was called; work scheduled by Later is then dropped.
  bool healed_ = false;
};

}  // namespace paxsim

#endif  // PAXSIM_INJECTOR_H_
