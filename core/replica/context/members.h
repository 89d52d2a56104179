// What this replica knows about the replicas that hold the objects: which are reachable, which
// answer, and which have lost votes.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "boost/container/flat_map.hpp"
#include "core/cluster/held_groups.h"
#include "core/messages/message.h"
#include "core/model/object_state.h"
#include "core/paxos/group.h"
#include "core/paxoslog/generations.h"
#include "core/peers/cluster_time.h"
#include "core/peers/distances.h"
#include "core/peers/rtt_estimator.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/protocol/protocol_step.h"

namespace paxosstore {

class Members {
 public:
  static constexpr Duration kAnswerTimeLeast = Microseconds(500), kAnswerTimeMost = Milliseconds(5);

  explicit Members(ShardCore* core);

  // Makes `next` the configuration used for quorums. REQUIRES: `next` is durable.
  void Regroup(Configuration next);
  // The member that backs off least when proposers compete for the object.
  NodeId Preferred(std::string_view object) const;

  // Sends a frame, or drops it if `to` is no longer a member.
  void Send(NodeId to, Frame frame);
  void SendToOthers(const Group& group, const Frame& frame);
  // Records that an answer from `whom` is expected soon. REQUIRES: `whom` is another member.
  void ExpectAnswer(NodeId whom);
  // Records that some message has arrived from the peer `from`, which shows that it is alive.
  // REQUIRES: `from` is another member.
  void Receive(NodeId from);
  // Records that the peer `from` has answered the read query numbered `round`. Only such answers
  // update the estimate of its round-trip time. REQUIRES: `from` is another member.
  void ReceiveAnswer(NodeId from, uint64_t round);
  // Records that another node has timed out waiting for some replica. Reads that begin now use the
  // minimum timeout, so that they do not wait for that replica again.
  void Suspect() { suspects_until_ = core_->TimeOfTurn() + kAnswerTimeLeast; }
  // Records a heartbeat that `from` sent under `generation` (its count of data losses). Returns
  // true if `from` is able to vote and that generation is the one known here. REQUIRES: `from` is
  // another member.
  bool Receive(NodeId from, Generation generation, const Heartbeat& beat);

  // Returns the replicas that have not answered in their usual time, are not connected, or have
  // lost their disk and do not vote yet. Also includes replicas that send messages but do not seem
  // to receive any from this one.
  ReplicaSet Silent(const Group& group) const;
  // Returns whether `node` is overdue with an answer, is not connected, or cannot vote after a lost
  // disk. An answer is overdue after both the node's usual response time and `queue_time`. Returns
  // false for a non-member and for this node.
  bool IsSilent(NodeId node, Duration queue_time = {}) const;
  // Returns the timeout for answers: a little longer than the responsive replicas of `group`
  // usually take. If some of them have a query outstanding, only those are considered, because the
  // others may never have been timed.
  Duration AnswerTime(const Group& group) const;
  // Returns the round-trip time to the nearest quorum of responsive replicas. If too few round-trip
  // times are known for a quorum, returns the largest known one.
  Duration RoundTrip(const Group& group) const;
  // Returns whether this replica has recently received a message from `node`. REQUIRES: `node` is
  // another member.
  bool ReceivesFrom(NodeId node) const;
  // Returns whether this replica has ever received a heartbeat from `node`. REQUIRES: `node` is
  // another member.
  bool HasMet(NodeId node) const { return peers_.at(node).met; }
  // Returns the replicas of `group` that can vote: they are not restoring a lost disk, and have
  // recently exchanged messages with this one in both directions. May include this replica.
  ReplicaSet Voters(const Group& group) const;
  // Returns whether `node` has confirmed in a recent heartbeat that it can vote, which it cannot
  // while it restores a lost disk. A node that shares no objects with this one sends heartbeats
  // only while it is polled (Heartbeats::Poll).
  bool SurelyVotes(NodeId node) const;
  // Returns whether all other replicas of the group receive this replica's messages, vote, have
  // disk space, and answer in their usual time.
  bool AllTakeWrites(const Group& group) const;
  // Returns whether the replicas that have disk space for new data are too few for a quorum.
  bool TooFewHaveRoom(const Group& group) const;
  // True if this replica ignores the message because its disk is full, the message carries a value
  // larger than the current one, and the replicas with free space form a quorum. The effect is that
  // of a lost message. The replica catches up when it has space again.
  bool LeftToOthers(const ObjectLog& log, const PaxosMessage& message) const;
  // Returns the time for expiring keys, in Unix milliseconds, or model::kNoTime while the replicas'
  // clocks do not agree on one.
  int64_t TimeOrNone() const;

  // Makes `generations` durable. Then `durable` runs, unless the store fails.
  template <typename F>
  void WriteGenerations(F durable) {
    if (core_->seam.observer != nullptr) core_->seam.observer->OnGenerations(generations);
    core_->seam.store->WriteGenerations(generations, core_->IfDurable(std::move(durable)));
  }
  // CHECKs the invariants that hold between any two events.
  void CheckInvariants() const;
  // Derives a new incarnation number and new query numbers from `generations.own`, this replica's
  // count of data losses. Call it at the start and when that count has changed.
  void BeginGeneration();

  // The members and slot placement used for quorums. If `generations` has a newer configuration,
  // that one is not durable yet.
  Configuration configuration;
  HeldGroups groups;
  Distances distances;
  ClusterTime time;
  Generations generations;
  // Maps each other member to the generation (count of data losses) that it knows for this replica.
  // Messages to that member carry this number.
  boost::container::flat_map<NodeId, Generation> spoken_as;
  // Whether this replica has lost data and has not yet announced that to all other replicas.
  bool rejoining = false;
  // Whether this replica has found that the cluster is new (no replica has ever voted), and is
  // still making that fact durable.
  bool beginning = false;

 private:
  struct Peer {
    bool owes_answer = false;
    Instant asked_at = {};  // when the oldest unanswered query was sent
    // Like `asked_at`, but only a read reply or a heartbeat clears it, not any other message.
    std::optional<Instant> unanswered_at = {};
    Instant heard_at;  // time of the peer's last message; initially when it became a peer
    // Whether any heartbeat has arrived from the peer. `beat_at`, `hears_us`, `votes` and
    // `has_room` describe the last one.
    bool met = false;
    Instant beat_at = {};
    bool hears_us = true;
    bool votes = true;
    bool has_room = true;
  };
  // Returns the other replicas that have recently sent a message and satisfy `holds`.
  ReplicaSet PeersWhere(const Group& group, bool (*holds)(const Peer&)) const;

  ShardCore* core_;
  boost::container::flat_map<NodeId, Peer> peers_;  // the other members
  RttEstimator rtt_{kAnswerTimeLeast, kAnswerTimeMost};
  Instant suspects_until_;
};

// Sets `state.stamp_ms` to the cluster's current time, and `state.margin_ms` to how far that may be
// ahead of the true time. Commands use both to expire keys.
void StampNow(const Members& members, const Clock& clock, model::ObjectState& state);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_
