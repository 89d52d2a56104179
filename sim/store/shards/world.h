// A cluster of PaxosStore nodes whose shards run in a Sim, with the oracles that check it.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_

#include <paxsim/sim.h>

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
#include "core/replica/context/shard_stats.h"
#include "core/wire/message_bytes.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/no_gap.h"
#include "sim/store/oracles/regions.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/oracles/seen_bundles.h"
#include "sim/store/oracles/traffic.h"
#include "sim/store/oracles/watch.h"
#include "sim/store/shards/command_watch.h"
#include "sim/store/shards/monitor.h"
#include "sim/store/shards/replica_host.h"
#include "sim/store/shards/store_milestones.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

class World : public paxsim::Sim {
 public:
  using Result = paxosstore::Result;  // Sim::Result would hide this type.

  World(uint64_t seed, WorldOptions options, paxsim::SimSetup setup = {});
  ~World() override;

  // Kills the node's process and restarts it with the other build, as in an upgrade or a downgrade:
  // the guest build (WorldOptions::guests) if it ran this one, and vice versa. A node that has a
  // guest build starts with it.
  void ExchangeBuild(NodeId node);
  void Resume(NodeId node) override;
  void SetDrift(NodeId node, PartsPerMillion drift) override;
  void JumpWall(NodeId node, Duration by) override;

  // Returns false if the node's disk has lost durable data and the store cannot repair that. With
  // StoreOptions::repair it always returns true.
  bool undamaged(NodeId node) const;
  // Returns false if at least half of some replica group may have lost data. The store then no
  // longer promises progress, but must still give no wrong answer.
  bool majority_undamaged() const;
  // Returns for each node whether it is able to vote, or else why not. This assumes that each node
  // has a replica of every object.
  std::vector<ReplicaAbility> Abilities() const;

  // --- Observing ---
  //
  // A callback that runs for each message that a node sends. Like all oracles, it gets a RowMessage
  // as its single messages, unless there are none.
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
  // Returns the single messages of the frame that was sent last, if that was a RowMessage.
  const std::vector<Message>& sent_items() const { return sent_items_; }

  // --- State ---
  const WorldOptions& options() const { return options_; }
  const Placement& placement() const { return placement_; }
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
  Health& health() { return health_; }
  NoGap& no_gap() { return no_gap_; }
  Watch& watch() { return watch_; }
  CommandWatch& command_watch() { return command_watch_; }
  History& history() { return history_; }
  // Returns the host that runs `shard` on `node`. Every node has one for every shard, even if it
  // stores none of the shard's objects.
  ReplicaHost& host(NodeId node, ShardId shard) { return *HostsOf(node)[shard.value()]; }
  ReplicaHost& HostOf(NodeId node, const std::string& object) {
    return host(node, placement_.ShardOfObject(object));
  }
  std::vector<ShardId> shards() const;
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
  // Returns the largest excess of objects in memory that any shard has had. A shard may keep
  // ShardOptions::resident_objects_max objects, plus one for each queued request.
  uint64_t resident_beyond() const { return resident_beyond_; }

 private:
  struct ShardMembers {
    // All configurations of the shard that any node has used, indexed by configuration id.
    std::vector<Configuration> configurations;
    std::array<uint16_t, kNodesMax> counts_by = {};
    // For each node, the newest configuration for which it has announced the end of its state
    // transfer.
    std::array<ConfigurationId, kNodesMax> taken_over = {};
  };
  MembersTrack TrackOf(std::string_view object) const;
  std::span<const std::unique_ptr<ReplicaHost>> HostsOf(NodeId node) const {
    return std::span(hosts_).subspan(IndexOf(node) * placement_.shards(), placement_.shards());
  }
  void SeparateRegions();
  void WatchTraffic();
  void OnEventEnded() override;
  void OnNodeChange(NodeId node, NodeChange change) override;
  void OnSend(NodeId from, ShardId shard, NodeId to, const Frame& frame) override;
  void CheckSent(const Hop& hop, const Message& message);
  // Returns the parts of a bundle if one end of the link is too old for it, and otherwise nullopt.
  std::optional<std::vector<Frame>> SplitForOldLink(NodeId from, ShardId shard, NodeId to,
                                                    const Frame& frame);
  void OnMembers(NodeId node, ShardId shard, const Configuration& configuration);
  // Encodes the frame and returns what the receiver decodes. If `corrupt` is true, flips one bit
  // and checks that the decoder detects it.
  Frame CarryByWire(const Frame& frame, FrameNumber number, bool corrupt);
  void NoteStats(NodeId node, const ReplicaHost& host);
  void CheckRequestsLater();

  const WorldOptions options_;
  const Placement placement_;
  // The membership history of each shard, indexed by shard id.
  std::vector<ShardMembers> members_;
  MessageBytes bytes_;
  Health health_;
  NoGap no_gap_;
  // The oracle "requests stay in their region". It is set only if the world has two regions.
  std::optional<Regions> regions_;
  History history_;
  Watch watch_;
  // The oracles that check what replicas state about themselves, indexed by shard id.
  std::deque<Claims> claims_;
  CommandWatch command_watch_{this};
  // The oracle "no needless transfers". It is not set if some replicas run other builds (guests).
  std::optional<Traffic> traffic_;
  SeenBundles bundles_{&judge_};
  std::vector<Message> sent_items_, delivered_items_;
  MessageHook on_message_;
  std::vector<Monitor*> monitors_;
  std::vector<Work> after_event_;
  std::map<ActorId, ReplicaHost*> by_actor_;
  struct {
    uint64_t event = 0;
    Hop hop;
    std::shared_ptr<const Message> message;
  } delivery_;  // The most recently delivered message, with its route and event number.
  uint64_t resident_beyond_ = 0;
  std::vector<std::unique_ptr<ReplicaHost>> hosts_;  // ordered by node, then by shard
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_WORLD_H_
