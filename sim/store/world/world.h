// A cluster in one thread: nodes, shards, disks, network and clocks on one event queue, and
// functions that cause faults.
//
//   World world(seed, options);
//   world.StartAll();
//   world.Crash(NodeId(1));
//   ASSERT_TRUE(world.RunUntil([&] { return ...; }, Seconds(5)));
//
// The seed, the options and the function calls decide everything that happens. Call the functions
// between events, or from events of the world itself (a fault plan, a client), never from inside a
// node.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_WORLD_H_
#define PAXOSSTORE_SIM_STORE_WORLD_WORLD_H_

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "core/cluster/placement.h"
#include "core/wire/message_bytes.h"
#include "sim/kernel/decisions.h"
#include "sim/kernel/determinism_hash.h"
#include "sim/kernel/event_queue.h"
#include "sim/kernel/sim_clock.h"
#include "sim/network/sim_network.h"
#include "sim/store/history/history.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/no_gap.h"
#include "sim/store/oracles/regions.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/oracles/traffic.h"
#include "sim/store/oracles/watch.h"
#include "sim/store/world/command_watch.h"
#include "sim/store/world/milestone.h"
#include "sim/store/world/monitor.h"
#include "sim/store/world/node_observer.h"
#include "sim/store/world/replica_host.h"
#include "sim/store/world/supervisor.h"
#include "sim/store/world/world_options.h"

namespace paxosstore::sim {

class World {
 public:
  World(uint64_t seed, WorldOptions options);
  ~World();
  World(const World&) = delete;
  World& operator=(const World&) = delete;

  // --- Processes. A function that does not apply has no effect (such as a crash of a node that is
  // down). ---
  void StartAll();
  void Start(NodeId node);
  // Cuts the power of the node's machine: its process ends, and its disks may lose unsynced data.
  void Crash(NodeId node);
  // Kills the node's process. The machine keeps its page cache, so no written data is lost.
  void KillProcess(NodeId node);
  // Crashes the node and starts it again.
  void Restart(NodeId node);
  // Kills the node's process and restarts it with the other build, as in an upgrade or a downgrade:
  // the guest build (WorldOptions::guests) if it ran this one, and vice versa. A node that has a
  // guest build starts with it.
  void ExchangeBuild(NodeId node);
  void Pause(NodeId node);
  void Resume(NodeId node);
  bool running(NodeId node) const;
  bool paused(NodeId node) const;
  // Returns true if all shards of the node serve.
  bool serving(NodeId node) const;
  // Returns false if the node's disk has lost durable data and the store cannot repair that. With
  // StoreOptions::repair it always returns true.
  bool undamaged(NodeId node) const;
  // Returns false if at least half of some replica group may have lost data. The store then no
  // longer promises progress, but must still give no wrong answer.
  bool majority_undamaged() const;
  // Returns for each node whether it is able to vote, or else why not. This assumes that each node
  // has a replica of every object.
  std::vector<ReplicaAbility> Abilities() const;
  // Returns how often a process could not start because of its disk.
  uint64_t refusals() const { return refusals_; }

  // --- Network ---
  //
  // Splits the network so that only nodes in the same element of `sides` reach each other. A node
  // that is in none of them is isolated.
  void Partition(const std::vector<std::vector<NodeId>>& sides);
  // Blocks messages from `from` to `to`. The other direction still works.
  void BlockOneWay(NodeId from, NodeId to);
  void Isolate(NodeId node);
  void SetAllLinks(const LinkOptions& options);
  void HealNetwork();

  // --- Clocks and disks ---
  void SetDrift(NodeId node, PartsPerMillion drift);
  void JumpWall(NodeId node, Duration by);
  void StallDisk(NodeId node, Duration length);
  void SetDisk(NodeId node, const DiskOptions& options);
  void FailNextSync(NodeId node);

  // Ends the process, network, clock and disk faults: links are restored, clocks stop drifting,
  // disks are fast, and all nodes run.
  void HealAll();

  // --- Observing ---
  //
  // A callback for the actions of a node that can trigger a fault. It is called for kSends and for
  // the milestones from kSwitchesMembers on; the others follow from the reports to the oracles. It
  // runs inside the node's event, so it may only schedule events.
  using MilestoneHook = absl::AnyInvocable<void(NodeId, Milestone)>;
  void set_on_milestone(MilestoneHook hook) { on_milestone_ = std::move(hook); }
  // A callback that runs for each message that a node sends.
  using MessageHook = absl::AnyInvocable<void(const Hop&, const Message&)>;
  void set_on_message(MessageHook hook) { on_message_ = std::move(hook); }
  // Registers an oracle that observes all messages and requests. It must outlive the events of this
  // world. REQUIRES: no replica runs in another process (WorldOptions::guests).
  void AddMonitor(Monitor* monitor) { monitors_.push_back(monitor); }
  // Runs `check` when the current event has ended. It must not schedule events or draw random
  // numbers.
  void AfterEvent(Work check) { after_event_.push_back(std::move(check)); }
  // Returns the message that the current event has delivered in the opposite direction of `hop`,
  // or null. A message that is sent over `hop` now counts as a reply to it.
  const Message* RepliedTo(const Hop& hop) const;
  // Returns the message that the current event has delivered, or null.
  const Message* delivered() const;
  // Sets the observer that is notified when a node starts, stops or pauses. Null removes it. The
  // observer must stay valid until then.
  void set_node_observer(NodeObserver* observer) { node_observer_ = observer; }
  // A callback that receives one line of text about every event. Tracing is slow.
  using TraceHook = absl::AnyInvocable<void(const std::string&)>;
  void set_trace(TraceHook hook) { trace_ = std::move(hook); }
  bool tracing() const { return static_cast<bool>(trace_); }
  void Trace(const std::string& line) { trace_(ToString(now()) + " " + line); }

  // --- Running. All functions return early when an oracle has failed. ---
  //
  // Runs up to and including `deadline`. Returns false if an oracle has failed.
  bool RunTo(Instant deadline);
  bool RunFor(Duration length) { return RunTo(now() + length); }
  // Runs until `condition` is true; it is checked after each event. Returns false if this takes
  // longer than `limit`.
  bool RunUntil(absl::FunctionRef<bool()> condition, Duration limit);

  // --- State ---
  Instant now() const { return queue_.now(); }
  uint64_t seed() const { return seed_; }
  const WorldOptions& options() const { return options_; }
  const Placement& placement() const { return placement_; }
  // Returns all nodes, including those that are not members.
  const std::vector<NodeId>& nodes() const { return ids_; }
  // Returns the newest configuration of `shard` that any node has used. ConfigurationOf returns its
  // id, and MembersOf its members.
  const Configuration& NewestOf(ShardId shard) const {
    return members_[shard.value()].configurations.back();
  }
  ConfigurationId ConfigurationOf(ShardId shard) const { return NewestOf(shard).id; }
  std::vector<NodeId> MembersOf(ShardId shard) const { return NewestOf(shard).Nodes(); }
  std::vector<NodeId> HoldersOf(std::string_view object) const {
    return NewestOf(placement_.ShardOfObject(object)).HoldersOf(object);
  }
  EventQueue& queue() { return queue_; }
  Decisions& decisions() { return decisions_; }
  DeterminismHash& hash() { return hash_; }
  NetworkModel& network() { return network_; }
  Judge& judge() { return judge_; }
  Health& health() { return health_; }
  NoGap& no_gap() { return no_gap_; }
  Watch& watch() { return watch_; }
  CommandWatch& command_watch() { return command_watch_; }
  History& history() { return history_; }
  // Returns the host that runs `shard` on `node`. Every node has one for every shard, even if it
  // stores none of the shard's objects.
  ReplicaHost& host(NodeId node, ShardId shard) { return *NodeAt(node).shards[shard.value()]; }
  ReplicaHost& HostOf(NodeId node, const std::string& object) {
    return host(node, placement_.ShardOfObject(object));
  }
  std::vector<ShardId> shards() const;
  const SimClock& clock(NodeId node) const { return *NodeAt(node).clock; }
  // Describes a shard on an undamaged disk that still has unanswered requests. Returns nullopt if
  // there is none, or if so many disks are damaged that the store need not answer.
  std::optional<std::string> FindOpenRequest() const;
  // Returns the state of `object` at each of its replicas that has an undamaged disk and supports
  // inspection. Returns nullopt if a replica with an undamaged disk does not serve.
  std::optional<std::vector<ReplicaState>> Replicas(const std::string& object);
  // Describes the first object whose replicas differ, or another problem that remains after all
  // faults have ended. Returns nullopt if there is none.
  std::optional<std::string> FindDivergence();
  ShardStats stats() const;
  DiskCounters disk_counters() const;
  // Returns the largest excess of objects in memory that any shard has had. A shard may keep
  // ShardOptions::resident_objects_max objects, plus one for each queued request.
  uint64_t resident_beyond() const { return resident_beyond_; }
  uint64_t starts() const;

 private:
  struct Node {
    std::unique_ptr<SimClock> clock;
    Supervisor supervisor;
    // The number of times that the node's process has started or ended. A scheduled restart uses it
    // to detect that it is stale.
    uint64_t lives = 0;
    std::vector<std::unique_ptr<ReplicaHost>> shards;
  };
  struct ShardMembers {
    // All configurations of the shard that any node has used, indexed by configuration id.
    std::vector<Configuration> configurations;
    std::array<uint16_t, kNodesMax> counts_by = {};
    // For each node, the newest configuration for which it has announced the end of its state
    // transfer.
    std::array<ConfigurationId, kNodesMax> taken_over = {};
  };
  MembersTrack TrackOf(std::string_view object) const;
  Node& NodeAt(NodeId node) { return nodes_[node.value() - 1]; }
  const Node& NodeAt(NodeId node) const { return nodes_[node.value() - 1]; }
  template <typename Verb>
  void ForEachShard(NodeId node, Verb verb) {
    for (auto& shard : NodeAt(node).shards) verb(*shard);
  }
  void SeparateRegions();
  void Reach(NodeId node, Milestone milestone);
  void WatchTraffic();
  bool RunOneBefore(Instant deadline);
  void OnSend(NodeId from, ShardId shard, NodeId to, const Message& message);
  void OnMembers(NodeId node, ShardId shard, const Configuration& configuration);
  // Encodes the frame and returns what the receiver decodes. If `corrupt` is true, flips one bit
  // and checks that the decoder detects it.
  Frame CarryByWire(const Frame& frame, FrameNumber number, bool corrupt);
  void Tell(NodeId node, NodeChange change, std::string_view why = {});
  void NoteStats(NodeId node, const ReplicaHost& host);
  void CheckRequestsLater();
  // Handles a store of `node` that has failed, or could not be opened if `refused` is true:
  // schedules the end of the process and its restart.
  void OnStopped(NodeId node, const absl::Status& why, bool refused);
  void EndAndRestart(NodeId node, bool refused);

  const uint64_t seed_;
  const WorldOptions options_;
  DeterminismHash hash_;
  EventQueue queue_;
  Decisions decisions_;
  NetworkModel network_;
  const Placement placement_;
  std::vector<NodeId> ids_;
  // The membership history of each shard, indexed by shard id.
  std::vector<ShardMembers> members_;
  MessageBytes bytes_;
  Judge judge_;
  Health health_;
  NoGap no_gap_;
  // The oracle "requests stay in their region". It is set only if the world has two regions.
  std::optional<Regions> regions_;
  History history_;
  Watch watch_;
  // The oracles that check what replicas state about themselves, indexed by shard id.
  std::deque<Claims> claims_;
  CommandWatch command_watch_{this};
  MilestoneHook on_milestone_;
  // The oracle "no needless transfers". It is not set if some replicas run other builds (guests).
  std::optional<Traffic> traffic_;
  MessageHook on_message_;
  std::vector<Monitor*> monitors_;
  std::vector<Work> after_event_;
  std::map<ActorId, ReplicaHost*> by_actor_;
  struct {
    uint64_t event = 0;
    Hop hop;
    std::shared_ptr<const Message> message;
  } delivery_;  // The most recently delivered message, with its route and event number.
  NodeObserver* node_observer_ = nullptr;
  TraceHook trace_;
  uint64_t resident_beyond_ = 0;
  uint64_t refusals_ = 0;
  std::vector<Node> nodes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_WORLD_H_
