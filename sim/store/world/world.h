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
  // The machine with all its shards loses power.
  void Crash(NodeId node);
  // The process is killed. The machine and its page cache continue.
  void KillProcess(NodeId node);
  // Crashes the node and starts it again.
  void Restart(NodeId node);
  // Kills the process and restarts it with the other build: as its guest (WorldOptions::guests) if
  // it ran natively, and vice versa. Every node that has a guest begins as one.
  void ExchangeBuild(NodeId node);
  void Pause(NodeId node);
  void Resume(NodeId node);
  bool running(NodeId node) const;
  bool paused(NodeId node) const;
  // Returns true if all shards of the node serve.
  bool serving(NodeId node) const;
  // Returns true if no data that the node's disk has reported as durable was damaged since. With
  // StoreOptions::repair this is always true.
  bool undamaged(NodeId node) const;
  // Returns false if so many disks of some group of replicas have lost data that the store does not
  // promise progress any more. It must still give no wrong answer.
  bool majority_undamaged() const;
  // Returns the abilities of all nodes, assuming that each has a replica of every object.
  std::vector<ReplicaAbility> Abilities() const;
  // Returns how often a process could not start because of its disk.
  uint64_t refusals() const { return refusals_; }

  // --- Network ---
  //
  // Only nodes on the same side reach each other. A node that is on no side is isolated.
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

  // Ends all of the above faults: links are restored, clocks stop drifting, disks are fast, and all
  // nodes run.
  void HealAll();

  // --- Observing ---
  //
  // The hook is called for kSends and for the milestones from kSwitchesMembers on; the others
  // follow from the reports to the oracles. It is called inside the node's event, so it may only
  // schedule events.
  using MilestoneHook = absl::AnyInvocable<void(NodeId, Milestone)>;
  void set_on_milestone(MilestoneHook hook) { on_milestone_ = std::move(hook); }
  // This hook is called for each message that a node sends.
  using MessageHook = absl::AnyInvocable<void(const Hop&, const Message&)>;
  void set_on_message(MessageHook hook) { on_message_ = std::move(hook); }
  // The monitor must outlive the events of this world. REQUIRES: there are no guests.
  void AddMonitor(Monitor* monitor) { monitors_.push_back(monitor); }
  // Runs `check` when the current event has ended. It must not schedule events or draw random
  // numbers.
  void AfterEvent(Work check) { after_event_.push_back(std::move(check)); }
  // Returns the message that the current event has delivered in the opposite direction of `hop`,
  // or null. A message that is sent over `hop` now counts as a reply to it.
  const Message* RepliedTo(const Hop& hop) const;
  // Returns the message that the current event has delivered, or null.
  const Message* delivered() const;
  // `observer` must be null or outlive its use here.
  void set_node_observer(NodeObserver* observer) { node_observer_ = observer; }
  // This hook receives one line of text about every event. Tracing is slow.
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
  // These functions return the newest configuration that any node has used, and its members.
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
  // Every node has a host for every shard, whether it holds its objects or not.
  ReplicaHost& host(NodeId node, ShardId shard) { return *NodeAt(node).shards[shard.value()]; }
  ReplicaHost& HostOf(NodeId node, const std::string& object) {
    return host(node, placement_.ShardOfObject(object));
  }
  std::vector<ShardId> shards() const;
  const SimClock& clock(NodeId node) const { return *NodeAt(node).clock; }
  // Describes a shard on an undamaged disk that has not answered all requests. Returns nullopt if
  // there is none, or if too few disks are undamaged to answer any request.
  std::optional<std::string> FindOpenRequest() const;
  // Returns the replicas of `object` on all nodes with undamaged disks, except those that cannot be
  // compared. Returns nullopt if one of these nodes does not serve.
  std::optional<std::vector<ReplicaState>> Replicas(const std::string& object);
  // Describes the first object whose replicas differ, or another problem that remains after all
  // faults have ended. Returns nullopt if there is none.
  std::optional<std::string> FindDivergence();
  ShardStats stats() const;
  DiskCounters disk_counters() const;
  // Returns the largest number of objects that any shard has had in memory beyond its limit and its
  // queued requests.
  uint64_t resident_beyond() const { return resident_beyond_; }
  uint64_t starts() const;

 private:
  struct Node {
    std::unique_ptr<SimClock> clock;
    Supervisor supervisor;
    uint64_t lives = 0;  // This counter increases whenever the process starts or ends.
    std::vector<std::unique_ptr<ReplicaHost>> shards;
  };
  struct ShardMembers {
    std::vector<Configuration> configurations;  // Indexed by configuration id.
    std::array<uint16_t, kNodesMax> counts_by = {};
    // For each node, the newest configuration in which it has announced that it has taken over.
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
  // A store of the node has failed, or could not be opened.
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
  std::vector<ShardMembers> members_;  // Indexed by shard.
  MessageBytes bytes_;
  Judge judge_;
  Health health_;
  NoGap no_gap_;
  std::optional<Regions> regions_;  // Set only if there are two regions.
  History history_;
  Watch watch_;
  std::deque<Claims> claims_;  // Indexed by shard.
  CommandWatch command_watch_{this};
  MilestoneHook on_milestone_;
  std::optional<Traffic> traffic_;  // Not set if guests run older binaries.
  MessageHook on_message_;
  std::vector<Monitor*> monitors_;
  std::vector<Work> after_event_;
  std::map<ActorId, ReplicaHost*> by_actor_;
  struct {
    uint64_t event = 0;
    Hop hop;
    std::shared_ptr<const Message> message;
  } delivery_;  // This is the message that was delivered last.
  NodeObserver* node_observer_ = nullptr;
  TraceHook trace_;
  uint64_t resident_beyond_ = 0;
  uint64_t refusals_ = 0;
  std::vector<Node> nodes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_WORLD_H_
