// Tells which replicas of a group answer, vote and have disk space. It combines the verdicts of the
// failure detector with the state of the connections and with what the peers report in heartbeats.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_PEER_HEALTH_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_PEER_HEALTH_H_

#include <functional>

#include "boost/container/flat_map.hpp"
#include "core/cluster/held_groups.h"
#include "core/messages/message.h"
#include "core/paxoslog/object_log.h"
#include "core/peers/failure_detector.h"
#include "core/replica/context/generation_tracker.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class PeerHealth {
 public:
  // The bounds of the timeout for a read query.
  static constexpr Duration kAnswerTimeLeast = Microseconds(500), kAnswerTimeMost = Milliseconds(5);
  // How long writes avoid the unanimous path, which skips the prepare but needs all three votes,
  // after a replica's vote was late. The time grows while its votes keep being late.
  static constexpr ExponentialBackoff kLateVotePauses{Milliseconds(20), Seconds(30), /*factor=*/4};

  PeerHealth(ShardCore* core, const HeldGroups* groups, const GenerationTracker* generations)
      : core_(core), groups_(groups), generations_(generations) {}

  // Starts to track the health of the members of the new configuration `next`. Call it before
  // HeldGroups::Regroup.
  void Regroup(const Configuration& next);
  // Records a heartbeat that the member `from` sent under `generation` (its count of data losses).
  // Returns true if `from` is able to vote and that generation is the one known here.
  bool Receive(NodeId from, Generation generation, const Heartbeat& beat);
  // Records that another node has timed out waiting for some replica. Reads that begin now use the
  // minimum timeout, so that they do not wait for that replica again.
  void Suspect() { suspects_until_ = core_->TimeOfTurn() + kAnswerTimeLeast; }

  // Returns the unresponsive replicas of `group`: those that have not answered in their usual time,
  // are not connected, have lost their disk and do not vote yet, or seem not to receive this
  // replica's messages.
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

  // --- Timers that follow the round trips. A *probe* is a heartbeat that its receiver answers at
  // once. It waits in the same queues as other messages, so its round trip includes them.

  // Returns the time after which a message to a quorum of `group` is presumed lost: two round
  // trips, but at least ShardOptions::resend_after. The time in queues counts twice, because a vote
  // passes them again on its way to the disk.
  Duration ResendTimeout(const Group& group) const;
  // Returns the same for a message to `node`.
  Duration ResendTimeout(NodeId node) const;
  // Call this when the timer for answers from `group`, which was due at `due`, runs after `waited`.
  // Returns zero if the answers are overdue, and otherwise the time after which to call it again.
  // Probes the group. `needs_disks` is true for promises and votes, which follow a sync.
  Duration TimeLeft(const Group& group, Duration waited, Instant due, bool needs_disks);
  // Returns how long a log record waits for the disks of the fastest quorum of `group`, or zero if
  // that is little. Peers report their delays in heartbeats.
  Duration DiskDelay(const Group& group) const;
  // Returns how much of the round trip to a quorum of `group` is spent in queues, or zero if
  // that is little.
  Duration QueueDelay(const Group& group) const;
  // Probes the other replicas of `group`, except those that were probed a moment ago.
  void Probe(const Group& group);
  // Returns whether any replica of `group` has answered a probe that was sent at `since` or later.
  bool HasAnsweredProbe(const Group& group, Instant since) const;
  // Returns whether a heartbeat to `node` should be a probe. `received` is the heartbeat that has
  // just arrived from it, or null.
  bool WantsProbe(NodeId node, const Heartbeat* received) const;
  // Records that a probe is being sent to `node`, and returns the value for Heartbeat::probe.
  Instant BeginProbe(NodeId node);
  // Sends a probe to a node. Heartbeats sets this function when it starts.
  std::function<void(NodeId)> send_probe;

  // Checks that every node that shares objects with this one is tracked, and that this node is not.
  void CheckInvariants() const;

  // Decides which peers are dead or slow. The components of the shard report to it the queries that
  // they send and the messages that they receive.
  FailureDetector detector{
      {.timeout_min = kAnswerTimeLeast, .timeout_max = kAnswerTimeMost, .pauses = kLateVotePauses}};

 private:
  // What a peer has reported in its last heartbeat. Until the first one, it is presumed healthy.
  struct Peer {
    bool met = false;  // Whether any heartbeat has arrived.
    Instant beat_at = {};
    bool hears_us = true;
    bool votes = true;
    bool has_room = true;
    Duration disk_delay = {};
  };
  // The times at which probes were sent to a peer.
  struct Probes {
    Instant first, last;
    Instant last_answered;
    Instant first_unanswered;  // Meaningful only if `last` is after `last_answered`.
  };

  void OnProbeAnswered(NodeId from, Instant sent_at);
  bool IsProbeDue(NodeId node) const;
  bool MissesProbes(NodeId node) const;
  // Returns the round trips to the farthest member of the nearest quorum, or null if there is none.
  const RoundTripFilter* RoundTripsToQuorum(const Group& group) const;

  // Returns the other replicas that have recently sent a message and satisfy `holds`.
  ReplicaSet PeersWhere(const Group& group, bool (*holds)(const Peer&)) const;

  ShardCore* core_;
  const HeldGroups* groups_;
  const GenerationTracker* generations_;
  boost::container::flat_map<NodeId, Peer> peers_;  // The other members.
  boost::container::flat_map<NodeId, Probes> probes_;
  // Until this time, a probe that has waited in long queues is recent enough to matter.
  std::optional<Instant> queued_until_;
  Instant suspects_until_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_PEER_HEALTH_H_
