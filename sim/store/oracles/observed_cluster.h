// A cluster as its oracles see it: the replicas, their members, their health and their messages.
// World implements it for shards, and NodeReplicas for whole nodes.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_CLUSTER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_CLUSTER_H_

#include <paxsim/buggify.h>

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"
#include "sim/store/oracles/gap_bounds.h"
#include "sim/store/oracles/health.h"
#include "sim/store/oracles/observed_replica.h"
#include "sim/store/oracles/oracles.h"
#include "sim/store/oracles/request_log.h"
#include "sim/store/oracles/seen_bundles.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

// The state of an object at one replica.
struct ReplicaState {
  NodeId node;
  LogState log;
  // The object's data (its elements) in the replica's storage engine.
  Shard::Elements held;
};

class ObservedCluster {
 public:
  // The subclass creates an ObservedReplica for each shard of each node, and then enables the
  // oracles. `judge` must outlive this object.
  ObservedCluster(Judge* judge, WorldOptions options);
  virtual ~ObservedCluster() = default;

  // --- Functions that World and NodeReplicas implement ---

  virtual Instant Now() const = 0;
  // Returns true if all shards of the node accept requests.
  virtual bool Serves(NodeId node) const = 0;
  // Returns the number of bytes that are queued on the way of `hop`.
  virtual uint64_t Underway(const Hop& hop) = 0;
  // Returns the time by which the node has all its connections again, if its faults end now.
  virtual Instant ConnectedFrom(NodeId node) = 0;

  // --- The cluster ---

  const WorldOptions& options() const { return world_options_; }
  const Placement& placement() const { return placement_; }
  const std::vector<NodeId>& all_nodes() const { return all_nodes_; }
  std::vector<ShardId> shards() const;
  // Returns the newest configuration of `shard` that any node has used. ConfigurationOf returns its
  // id, and MembersOf its members.
  const Configuration& NewestOf(ShardId shard) const {
    return books_[shard.value()].configurations().back();
  }
  ConfigurationId ConfigurationOf(ShardId shard) const { return NewestOf(shard).id; }
  std::vector<NodeId> MembersOf(ShardId shard) const { return NewestOf(shard).Nodes(); }
  std::vector<NodeId> HoldersOf(std::string_view object) const {
    return NewestOf(placement_.ShardOfObject(object)).HoldersOf(object);
  }
  // Every node has a replica object for every shard, even if it stores none of the shard's data.
  ObservedReplica& replica(NodeId node, ShardId shard) const {
    return *replicas_[IndexOfReplica(node, shard)];
  }
  ObservedReplica& replica(NodeId node, const ObjectTrack& object) const {
    return replica(node, object.members.shard);
  }
  ObservedReplica& replica(NodeId node, std::string_view object) const {
    return replica(node, placement_.ShardOfObject(object));
  }
  Oracles& oracles() { return oracles_; }
  // The history and the request log cover the objects of WorldOptions::objects.
  History& history() { return history_; }
  RequestLog& requests() { return requests_; }

  // --- Faults ---

  Health& health() { return health_; }
  // Declares that all faults are reported to health() from now on, so that delays can be judged.
  void SetFaultsKnown() { faults_are_known_ = true; }
  bool faults_are_known() const { return faults_are_known_; }
  // The source of the store's rare but legal choices (core/base/buggify.h), or null if it makes
  // none. Oracles ask MadeRareChoice (fault_free.h).
  void set_buggify(const paxsim::Buggify* buggify) { buggify_ = buggify; }
  const paxsim::Buggify* buggify() const { return buggify_; }
  bool clocks_were_wrong() const { return clocks_were_wrong_; }
  // Returns false if the node's disk has lost durable data and the store cannot repair that. With
  // StoreOptions::repair it always returns true.
  bool undamaged(NodeId node) const;
  // Returns false if at least half of some replica group may have lost data. The store then no
  // longer promises progress, but must still give no wrong answer.
  bool majority_undamaged() const;
  // Returns true if `object` may stay unavailable: majority_undamaged() is false, and some replica
  // of the object has not got its votes or its elements back.
  bool MayBeLost(const std::string& object);

  // --- Delays ---

  const GapBounds& bounds() const { return bounds_; }
  // Maps each node to its zone, as long as a group of four with two nodes in one zone must survive
  // the loss of that zone. It is empty otherwise.
  std::map<NodeId, std::string>& joint_zones() { return joint_zones_; }
  // Returns the latencies of the requests that healthy nodes had to answer, by the kind of fault
  // that the replicas had at the time.
  LatenciesByFault& latencies() { return latencies_; }

  // --- The current event ---

  // Returns the message that the current event has delivered in the opposite direction of `hop`,
  // or null. A message that is sent over `hop` now counts as a reply to it.
  const Message* RepliedTo(const Hop& hop) const;
  // Returns the message that the current event has delivered, or null.
  const Message* delivered() const { return delivered_.get(); }
  // Returns the single messages of the frame that was sent last, if that was a RowMessage.
  const std::vector<Message>& sent_items() const { return sent_items_; }
  // Runs `check` when the current event has ended. It must not schedule events or draw random
  // numbers.
  void AfterEvent(Work check) { after_event_.push_back(std::move(check)); }
  // Returns true if the receiver will accept the message: the receiver is a member, it uses the
  // same configuration as the sender, and it knows the sender's generation (its count of data
  // losses).
  bool IsCurrent(const Hop& hop, const Message& message) const;

  // --- The state at the end of a run ---

  // Describes a shard on an undamaged disk that still has unanswered requests. Returns nullopt if
  // there is none, or if so many disks are damaged that the store need not answer.
  std::optional<std::string> FindOpenRequest() const;
  // Returns the state of `object` at each of its replicas that has an undamaged disk and supports
  // inspection. Returns nullopt if a replica with an undamaged disk does not serve.
  std::optional<std::vector<ReplicaState>> Replicas(const std::string& object);
  // Describes the first object whose replicas differ, or another problem that remains after all
  // faults have ended. Returns nullopt if there is none, and then counts each object in
  // `tally`, if that is given. Objects that MayBeLost are exempt.
  std::optional<std::string> FindDivergence(paxsim::Tally* tally = nullptr);
  // Returns the largest excess of objects in memory that any shard has had. A shard may keep
  // ShardOptions::resident_objects_max objects, plus one for each queued request.
  uint64_t resident_beyond() const { return resident_beyond_; }

 protected:
  // Returns the messages to pass to ObservedReplica::OnSend for a frame: its single messages, or
  // itself if there are none.
  std::span<const Message> ObserveFrame(const Hop& hop, const Message& message);
  // Call this just before the receiver handles `frame`.
  void ObserveDelivery(const Hop& hop, const Frame& frame);
  // Call this after each event, and after each of several deliveries in one event.
  void ObserveEventEnd();
  void ObserveNodeChange(NodeId node, NodeChange change);
  void ObserveClockFault(NodeId node, Duration jump, int64_t drift);

  const WorldOptions world_options_;
  const Placement placement_ = PlacementOf(world_options_);
  GapBounds bounds_ = GapBoundsOf(world_options_);
  SeenBundles bundles_;

 private:
  friend class ObservedReplica;

  size_t IndexOfReplica(NodeId node, ShardId shard) const {
    return IndexOf(node) * placement_.shards() + shard.value();
  }
  MembersTrack TrackOf(std::string_view object);

  std::vector<NodeId> all_nodes_;
  Health health_{world_options_.nodes};
  History history_{static_cast<uint32_t>(world_options_.objects.size())};
  RequestLog requests_{world_options_.objects};
  std::deque<ClaimBook> books_;             // indexed by shard id
  std::vector<ObservedReplica*> replicas_;  // ordered by node, then by shard
  std::map<std::pair<std::string, EntryId>, uint64_t> element_digests_;  // StoreShadow::Digests
  std::map<NodeId, std::string> joint_zones_;
  bool faults_are_known_ = false, clocks_were_wrong_ = false;
  const paxsim::Buggify* buggify_ = nullptr;
  LatenciesByFault latencies_;
  uint64_t last_ticket_ = 0, resident_beyond_ = 0;
  std::vector<Message> sent_items_, delivered_items_;
  Hop delivery_hop_;
  std::shared_ptr<const Message> delivered_;
  std::vector<Work> after_event_;
  Oracles oracles_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_CLUSTER_H_
