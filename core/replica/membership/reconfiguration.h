// Changes the members of a shard while it serves.
//
// 1. A change gives slots to one node, or takes them from it. So for each object any two quorums
//    before and after the change overlap (Ongaro, "Consensus: Bridging Theory and Practice", 2014,
//    section 4.1; for joint quorums see core/paxos/README.md). The configuration is stored in a
//    special object (core/cluster/members_object.h), whose replicas, the keepers, agree on the
//    change as on any write.
// 2. A replica that learns of a change makes it durable. Then it counts quorums among the new
//    members, and names the new configuration in each message. It refuses messages that name an
//    older one. Its own votes stay, and are reported as before.
// 3. The next change of a group (the replicas of a set of slots) waits until a quorum of the group
//    has durably copied what the earlier members decided, for all objects (state_transfer.h). So
//    does the removal of slots that were given away (moved_slot_cleaner.h).
// 4. A change begins only when a quorum of each resulting group has recently reported that it
//    votes.
//
// Rule 2 seals a slot in its old group, also for objects that do not exist: once a quorum of the
// new group answers, every quorum of the old one has a replica that refuses.
//
// A replica that has left serves no requests, but keeps sending the new configuration to the
// members, because it may be the only node that knows of the change.
//
// A new member votes at once, like one that has missed every entry. But its empty disk may be the
// replacement for a lost one. So the configuration records the random id of the disk with which the
// member was added. With any other disk the member has to rejoin: it must notify all others of its
// data loss before it votes (repair/rejoining.h).
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/cluster/member_change.h"
#include "core/replica/context/members.h"
#include "core/replica/membership/moved_slot_cleaner.h"
#include "core/replica/membership/state_transfer.h"
#include "core/replica/objects/objects.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {

class Reconfiguration final : public ObjectListener {
 public:
  struct Hooks {
    // Called when this replica has switched to a new configuration, which may exclude this node.
    std::function<void()> regrouped;
    // Delivers a message that was buffered because it arrived before its configuration was adopted.
    std::function<void(NodeId from, const Frame& frame)> receive;
    // Returns true while forced recovery is in effect, in which all objects are recovered from
    // whatever state is left (Recovery::IsForced).
    std::function<bool()> forces_recovery;
    // Asks a member for heartbeats even if it shares no slots with this node, to learn whether it
    // votes (Heartbeats::Poll).
    std::function<void(NodeId)> poll;
  };
  Reconfiguration(ShardCore* core, Members* members, Objects* objects, Requests* requests,
                  RangeCopies* copies, Hooks hooks);

  // Starts announcing the configuration. A member also resumes an unfinished state transfer; any
  // other node durably assigns an id to its empty disk. Call it once, when the shard starts.
  void Start();
  // Aborts a running state transfer. Call this when the shard shuts down.
  void Stop() { state_transfer_.Stop(); }
  // Proposes `change` to the shard's members. Call it repeatedly while it returns Unavailable, at a
  // node that replicates the configuration (a keeper). Returns OK when the change is in effect, and
  // FailedPrecondition if it is not allowed.
  absl::Status Change(MemberChange change);
  Membership membership() const;
  bool is_member() const { return members_->configuration.Find(core_->seam.self) != nullptr; }
  bool has_taken_over() const { return state_transfer_.done(); }

  // Filters incoming messages by their sender's configuration, and must see each message first.
  // Consumes membership notices, buffers messages of a newer configuration, and drops those of an
  // older one. Returns true if the message should be delivered to the rest of the replica.
  bool Admits(NodeId from, const Frame& frame);

  void OnLoaded(Object& object) override { Inspect(object); }
  void OnChosen(Object& object) override { Inspect(object); }

  // Checks that a member does not advertise the id of an empty disk, and that buffered messages
  // belong to a configuration newer than the current one. Also checks the components.
  void CheckInvariants() const;

 private:
  // Adopts the configuration in `object`, if that is the special object that stores it and it is
  // newer.
  void Inspect(const Object& object);
  bool adopting() const {
    return members_->generations->configuration.id > members_->configuration.id;
  }
  std::string ObjectName() const;
  absl::Status MayChangeNow(const MemberChange& change, const Configuration& next) const;
  absl::Status CheckNextCanVote(const MemberChange& change, const Configuration& next) const;
  void RemoveMovedSlots();
  bool ChangeMayBeChosen();
  void Receive(NodeId from, const MembersNotice& notice);
  void Adopt(const Configuration& newer);
  void CountBy(const Configuration& durable);
  void NotifyPeriodically();
  void NotifyAll();
  void Notify(NodeId node);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Requests* requests_;
  Hooks hooks_;
  StateTransfer state_transfer_;
  MovedSlotCleaner cleaner_;
  // For each other node, the configuration for which it has reported a finished state transfer.
  std::map<NodeId, ConfigurationId> taken_over_;
  // For each node that uses an outdated configuration, the earliest time at which the current one
  // may be sent to it again.
  std::map<NodeId, Instant> quiet_until_;
  // Messages, with their senders, whose configuration is newer than this replica's. They are
  // delivered again when this replica has adopted a new configuration.
  std::vector<std::pair<NodeId, Frame>> early_;
  // The random id of this node's empty disk, which the change that adds the node records. It is
  // kBlankWithoutNumber until the id is durable, and again once a configuration has been adopted.
  uint64_t blank_ = Generations::kBlankWithoutNumber;
  bool proposing_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_
