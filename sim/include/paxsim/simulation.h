// A cluster in one thread: machines, their clocks and the network between them on one event queue.
// It knows nothing of the programs on the machines, which are subclasses of Host.
//
// The seed and the function calls decide everything that happens. Call the functions between
// events, or from events of the simulator itself (a fault plan), never from inside a node.
#ifndef PAXSIM_SIMULATION_H_
#define PAXSIM_SIMULATION_H_

#include <paxsim/decisions.h>
#include <paxsim/determinism_hash.h>
#include <paxsim/event_queue.h>
#include <paxsim/host.h>
#include <paxsim/judge.h>
#include <paxsim/milestone.h>
#include <paxsim/observers.h>
#include <paxsim/runtime/hooks.h>
#include <paxsim/runtime/time.h>
#include <paxsim/sim_executor.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"

namespace paxsim {

// Restarts a process that has stopped by itself: at once, then after longer and longer pauses. If
// it repeatedly exits during its start-up, the supervisor gives up.
class Supervisor {
 public:
  static constexpr uint32_t kRefusalsMax = 5;

  // Reports that the process has stopped. `refused` means that it did so during its start-up.
  // Returns the delay before the next start, or nullopt if the process stays down.
  std::optional<Duration> OnStopped(Instant now, bool refused) {
    if (now - last_ > kCalm) Reset();
    last_ = now;
    refusals_ = refused ? refusals_ + 1 : 0;
    if (refusals_ > kRefusalsMax) return std::nullopt;
    const uint32_t stops = stops_++;
    return stops == 0 ? Duration{} : kPauses.At(stops - 1);
  }
  // Forgets all earlier stops, as after a repair by an operator, so the next restart is immediate.
  void Reset() { stops_ = refusals_ = 0; }

 private:
  static constexpr ExponentialBackoff kPauses = ExponentialBackoff::Doubling(Milliseconds(20), 5);
  static constexpr Duration kCalm = Seconds(1);

  Instant last_;
  uint32_t stops_ = 0;
  uint32_t refusals_ = 0;
};

// The functions that run events throw this after the event given to Simulation::StopAfter.
struct LastEventReached {};

class Simulation : private DecisionSink {
 public:
  // Creates a simulation without machines. `link` and `disk` describe the links and disks while
  // they have no fault.
  Simulation(uint64_t seed, const LinkOptions& link, const DiskOptions& disk);
  virtual ~Simulation();
  Simulation(const Simulation&) = delete;
  Simulation& operator=(const Simulation&) = delete;

  // AddNode adds a machine of the cluster. AddClientMachine adds one that is outside nodes(), so
  // that faults hit only its links (Fault::clients). Ids are assigned from 1. Create at least one
  // Host for each machine. REQUIRES for AddNode: there is no client machine yet.
  NodeId AddNode();
  NodeId AddClientMachine();

  // --- Processes. A function that does not apply has no effect (such as a crash of a node that is
  // down). ---
  void StartAll();
  void Start(NodeId node);
  // Sets whether the next Start of the node first kills its process, which is only a placeholder.
  void ReplaceAtStart(NodeId node, bool replace) { MachineOf(node).replace_at_start = replace; }
  // Cuts the power of the node's machine: its process ends, and its disks may lose unsynced data.
  // If no process runs, this affects only hosts that ask for it, such as a Computer.
  void Crash(NodeId node);
  // Kills the node's process. The machine keeps its page cache, so no written data is lost.
  void KillProcess(NodeId node);
  // Crashes the node and starts it again.
  void Restart(NodeId node);
  void Pause(NodeId node);
  virtual void Resume(NodeId node);
  // Reports that the node's process exits by itself for the reason `why`, during its start-up if
  // `refused` is true. The process ends after the current event, and a Supervisor restarts it if
  // `supervised` is true. A node may call this.
  void Exit(NodeId node, std::string_view why, bool refused, bool supervised = true);
  bool running(NodeId node) const { return hosts(node).front()->running(); }
  bool paused(NodeId node) const { return hosts(node).front()->paused(); }
  // Returns true if all hosts of the node serve.
  bool serving(NodeId node) const;

  // --- Network. sim/lib/machines/network_faults.h has more functions. ---
  //
  // Splits the network so that only nodes in the same element of `sides` reach each other. A node
  // that is in none of them is isolated. If thorough(), `sides` may also list clients; the other
  // clients keep their links.
  void Partition(const std::vector<std::vector<NodeId>>& sides);
  // Blocks messages from `from` to `to`. The other direction still works.
  void BlockOneWay(NodeId from, NodeId to) { network_.SetBlocked(from, to, true); }
  void Isolate(NodeId node);
  void SetAllLinks(const LinkOptions& options) { network_.SetAllLinks(options); }
  void HealNetwork();

  // --- Processors, clocks and disks ---
  //
  // Sets the speed of a machine: work takes `factor` times its declared cost (runtime/cost.h). With
  // 0, the default, it takes no time. Each host of the machine has one processor.
  void SetSlowness(NodeId machine, uint32_t factor);
  virtual void SetDrift(NodeId node, PartsPerMillion drift) { clock(node).SetDrift(drift); }
  virtual void JumpWall(NodeId node, Duration by) { clock(node).JumpWall(by); }
  void StallDisk(NodeId node, Duration length);
  void SetDisk(NodeId node, const DiskOptions& options);
  void FailNextSync(NodeId node);
  IoErrors& io_errors(NodeId machine) { return MachineOf(machine).io_errors; }

  // Ends the process, network, clock and disk faults: links are restored, clocks stop drifting,
  // disks are fast, and all nodes run.
  void HealAll();

  // --- Observing ---
  //
  // Reports an action of a node that can trigger a fault. A node may call this.
  void Reach(NodeId node, Milestone milestone) {
    if (on_milestone_) on_milestone_(node, milestone);
  }
  // A callback for each call of Reach. It runs inside the node's event, so it may only schedule
  // events.
  using MilestoneHook = absl::AnyInvocable<void(NodeId, Milestone)>;
  void set_on_milestone(MilestoneHook hook) { on_milestone_ = std::move(hook); }
  // Sets the callback that runs for `host` after each event, and when RunTo or RunUntil begins.
  // It may only schedule events. Null removes it, which a host must do before its destruction.
  void WatchEvents(const Host* host, absl::AnyInvocable<void()> callback);
  // Reports a change of the node's process to the trace, the observer and OnNodeChange.
  void Notify(NodeId node, NodeChange change, std::string_view why = {});
  // Sets the observer that is notified when a node starts, stops or pauses. Null removes it. The
  // observer must stay valid until then.
  void set_node_observer(NodeObserver* observer);
  // A callback that receives one line of text about every event. Tracing is slow.
  using TraceHook = absl::AnyInvocable<void(const std::string&)>;
  void set_trace(TraceHook hook);
  bool tracing() const { return static_cast<bool>(trace_); }
  void Trace(const std::string& line) { trace_(ToString(now()) + " " + line); }
  // Returns true if there is a trace hook or an observer. Only then do Remark and Decide have an
  // effect, and does this object receive the thread's calls of DECISION.
  bool observed() const { return sink_.has_value(); }
  // Reports what `machine` has just done. `text` continues its name, or stands alone for machine 0.
  void Remark(NodeId machine, std::string text, Topic topic = Topic::kGeneral);
  // Reports a decision of `machine` about `object`, which may be empty.
  void Decide(NodeId machine, const DecisionSite& site, std::string_view object, std::string text);
  // Returns the machine whose code is running, or 0 in an event that belongs to no machine.
  NodeId acting() const;
  // Runs `work`, which calls the code of `machine` from an event of another actor.
  void ActAs(NodeId machine, absl::FunctionRef<void()> work);
  // Returns the machine of each actor that is a host, indexed by actor id. Other actors have 0 or
  // lie beyond the end.
  const std::vector<NodeId>& actor_machines() const { return actor_machines_; }
  // Returns the name of a machine, such as "n2" or "c1".
  std::string NameOfMachine(NodeId machine) const;

  // --- Running. All functions return early when an oracle has failed. ---
  //
  // Runs up to and including `deadline`. Returns false if an oracle has failed.
  bool RunTo(Instant deadline);
  bool RunFor(Duration length) { return RunTo(now() + length); }
  // Runs until `condition` is true; it is checked after each event. Returns false if this takes
  // longer than `limit`.
  bool RunUntil(absl::FunctionRef<bool()> condition, Duration limit);
  // Ends the run after the event with this number (Moment::event), with LastEventReached.
  void StopAfter(uint64_t event) { last_event_ = event; }

  // --- State ---
  Instant now() const { return queue_.now(); }
  Moment moment() const { return {queue_.now(), queue_.dispatched()}; }
  uint64_t seed() const { return seed_; }
  const LinkOptions& normal_link() const { return normal_link_; }
  const DiskOptions& normal_disk() const { return normal_disk_; }
  // Returns the machines of the cluster, without those of clients.
  const std::vector<NodeId>& nodes() const { return ids_; }
  // Returns the machines of clients.
  std::vector<NodeId> client_machines() const;
  // Returns true if the run has Options::thorough.
  bool thorough() const { return thorough_; }
  // The time and the reason of a call of Exit.
  struct ProcessExit {
    Instant at;
    std::string why;
  };
  const std::optional<ProcessExit>& last_exit(NodeId node) const {
    return MachineOf(node).last_exit;
  }
  // Returns the hosts of a machine, indexed by shard id.
  std::span<Host* const> hosts(NodeId node) const { return MachineOf(node).hosts; }
  SimClock& clock(NodeId node) { return MachineOf(node).clock; }
  const SimClock& clock(NodeId node) const { return MachineOf(node).clock; }
  EventQueue& queue() { return queue_; }
  Decisions& decisions() { return decisions_; }
  DeterminismHash& hash() { return hash_; }
  NetworkModel& network() { return network_; }
  // Returns the addresses of the machines. A new machine has its DefaultAddress.
  AddressTable& addresses() { return addresses_; }
  const AddressTable& addresses() const { return addresses_; }
  Judge& judge() { return judge_; }
  // Returns the counters of all disks, and the number of starts of all hosts, of the cluster.
  DiskCounters disk_counters() const;
  uint64_t starts() const;
  // Returns how often a process has exited during its start-up.
  uint64_t refusals() const { return refusals_; }

 protected:
  // Called after each change of a node's process has been announced, and before it takes effect.
  virtual void OnNodeChange(NodeId, NodeChange) {}
  // Called for each frame that a node sends. An override must report milestones::kSends.
  virtual void OnSend(NodeId from, ShardNumber, NodeId, const Frame&) {
    Reach(from, milestones::kSends);
  }
  // Called after each event.
  virtual void OnEventEnded() {}

  const uint64_t seed_;
  bool thorough_ = false;
  DeterminismHash hash_;
  EventQueue queue_{&hash_};
  Decisions decisions_{seed_, &hash_};
  NetworkModel network_{&queue_, &decisions_};
  Judge judge_{[this] { return moment(); }};

 private:
  friend class Host;
  struct Machine {
    SimClock clock;
    Supervisor supervisor = {};
    // The number of times that the machine's process has started or ended. A scheduled restart uses
    // it to detect that it is stale.
    uint64_t lives = 0;
    std::vector<Host*> hosts = {};
    bool replace_at_start = false;
    std::optional<ProcessExit> last_exit = {};
    IoErrors io_errors = {};
  };
  // Registers a new host of the machine, and returns its shard id.
  ShardNumber Attach(NodeId node, Host* host);
  Machine& MachineOf(NodeId node) { return machines_.at(node.value() - 1); }
  const Machine& MachineOf(NodeId node) const { return machines_.at(node.value() - 1); }
  // Runs `work` after `delay`, unless the node's process has started or ended by then.
  void InThisLife(NodeId node, Duration delay, Work work);
  void OnDecision(const DecisionSite& site, std::string_view object, std::string text) final;
  // Begins or ends observing, after a change of the trace hook or the observer.
  void UpdateObserved();
  // Reports the file operations of `host` from now on.
  void ObserveDisk(Host* host);
  void RemarkOnDisk(const Host& host, std::string text, Topic topic);
  // Calls `cut`, and reports what it has done to the files of `host`.
  void CutPower(const Host& host, absl::FunctionRef<void()> cut);
  bool RunOneBefore(Instant deadline);
  void CallWatchers() {
    for (auto& [host, callback] : watchers_) callback();
  }

  const LinkOptions normal_link_;
  const DiskOptions normal_disk_;
  std::deque<Machine> machines_;
  std::vector<NodeId> ids_;
  AddressTable addresses_;
  std::vector<std::pair<const Host*, absl::AnyInvocable<void()>>> watchers_;
  MilestoneHook on_milestone_;
  NodeObserver* node_observer_ = nullptr;
  TraceHook trace_;
  std::vector<NodeId> actor_machines_;
  NodeId acting_as_;  // the machine of the innermost call of ActAs, or 0
  std::optional<ScopedDecisionSink> sink_;
  uint64_t refusals_ = 0;
  uint64_t last_event_ = UINT64_MAX;
};

}  // namespace paxsim

#endif  // PAXSIM_SIMULATION_H_
