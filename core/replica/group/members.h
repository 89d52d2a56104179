// What this replica knows about the replicas that hold the objects: which are reachable, which
// answer, and which have lost votes.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_MEMBERS_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_MEMBERS_H_

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "boost/container/flat_map.hpp"
#include "core/model/object_state.h"
#include "core/paxos/group.h"
#include "core/paxoslog/generations.h"
#include "core/replica/group/cluster_time.h"
#include "core/replica/group/distances.h"
#include "core/replica/group/held_groups.h"
#include "core/replica/group/patience.h"
#include "core/replica/message.h"
#include "core/replica/protocol/protocol_step.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class Members {
 public:
  static constexpr Duration kAnswerTimeLeast = Microseconds(500), kAnswerTimeMost = Milliseconds(5);

  explicit Members(ShardCore* core);

  // From now on majorities are counted among these. REQUIRES: it is durable.
  void Regroup(Configuration next);
  // The member that backs off least when proposers compete for the object.
  NodeId Preferred(std::string_view object) const;

  // Drops what is for a node that is no member any more.
  void Send(NodeId to, Frame frame);
  void SendToOthers(const Group& group, const Frame& frame);
  // `whom` should answer soon, from now on. REQUIRES for all nodes below: they are members.
  void ExpectAnswer(NodeId whom);
  // Records that some message has arrived from the peer `from`, which shows that it is alive.
  void Hear(NodeId from);
  // Records that the peer `from` has answered the read query numbered `round`. Only such answers
  // update the estimate of its round-trip time.
  void HearAnswer(NodeId from, uint64_t round);
  // Another node has waited in vain for some replica. Reads that begin now do not wait for it
  // again.
  void Suspect() { suspects_until_ = core_->TimeOfTurn() + kAnswerTimeLeast; }
  // Handles a heartbeat of `from`. True if its votes count.
  bool Hear(NodeId from, Generation generation, const Heartbeat& beat);

  // Replicas that have not answered in their usual time, that are not connected, or that have lost
  // their disk and are not yet of any help. Also those that talk, but do not seem to hear this one.
  ReplicaSet Silent(const Group& group) const;
  // False for a node that is no member, and for this one. Up to `queue_time` no answer is late.
  bool IsSilent(NodeId node, Duration queue_time = {}) const;
  // A little longer than a replica usually takes to answer, of those that are not silent. If some
  // of them owe an answer, only these count: the others may never have been timed.
  Duration AnswerTime(const Group& group) const;
  // To the nearest quorum of those that answer; if too few are known, to the farthest of them.
  Duration RoundTrip(const Group& group) const;
  // Whether this replica has heard from it lately.
  bool Hears(NodeId node) const;
  // Whether this replica has ever received a heartbeat from it.
  bool HasMet(NodeId node) const { return peers_.at(node).met; }
  // The replicas whose votes count, as far as this one knows.
  ReplicaSet Voters(const Group& group) const;
  // Its votes count, and that is no guess: it has said so in a recent heartbeat. A node that shares
  // no group with this one sends heartbeats only while it is polled (Heartbeats::Poll).
  bool SurelyVotes(NodeId node) const;
  // All others hear this replica, vote and have space, and none is silent.
  bool AllTakeWrites(const Group& group) const;
  // Too few disks have space for new data.
  bool TooFewHaveRoom(const Group& group) const;
  // True if this replica ignores the message because its disk is full and the others can do without
  // it. The effect is that of a lost message. The replica catches up when it has space again.
  bool LeftToOthers(const ObjectLog& log, const PaxosMessage& message) const;
  // The current time for expiring keys, in Unix milliseconds; or model::kNoTime.
  int64_t TimeOrNone() const;

  // Makes `generations` durable. Then `durable` runs, unless the store fails.
  template <typename F>
  void WriteGenerations(F durable) {
    if (core_->seam.observer != nullptr) core_->seam.observer->OnGenerations(generations);
    core_->seam.store->WriteGenerations(generations, core_->IfDurable(std::move(durable)));
  }
  // CHECKs what holds between any two events.
  void CheckInvariants() const;
  // Starts a new generation. Everything that is numbered within a generation starts again.
  void BeginGeneration();

  Configuration configuration;  // that counts; a newer one in `generations` is not durable yet
  HeldGroups groups;
  Distances distances;
  ClusterTime time;
  Generations generations;
  // The own generation that each of the other members knows.
  boost::container::flat_map<NodeId, Generation> spoken_as;
  bool rejoining = false;  // this replica has forgotten something, and the others do not know this
                           // yet
  bool beginning = false;  // a new cluster in which nobody has ever voted; this is being made
                           // durable

 private:
  struct Peer {
    bool owes_answer = false;
    Instant asked_at = {};  // when the oldest unanswered question was sent
    std::optional<Instant> unanswered_at =
        {};            // the same, but other messages do not count as answers
    Instant heard_at;  // at first, the start of this replica
    bool met = false;  // this and the rest are from its last heartbeat
    Instant beat_at = {};
    bool hears_us = true;
    bool votes = true;
    bool has_room = true;
  };
  // The other replicas that have been heard lately, and for which `holds` returns true.
  ReplicaSet PeersWhere(const Group& group, bool (*holds)(const Peer&)) const;

  ShardCore* core_;
  boost::container::flat_map<NodeId, Peer> peers_;  // the other members
  Patience patience_{kAnswerTimeLeast, kAnswerTimeMost};
  Instant suspects_until_;
};

// Sets the stamp and the margin of `state` to the present, for evaluating commands.
void StampNow(const Members& members, const Clock& clock, model::ObjectState& state);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_MEMBERS_H_
