// Changes the members of a shard while it serves.
//
// 1. A change gives slots to one node, or takes them from it. So for each object any two
//    quorums before and after it overlap (Ongaro, "Consensus: Bridging Theory and Practice", 2014,
//    section 4.1; for joint quorums see core/paxos/README.md). The keepers agree on it as on any
//    write (members_object.h).
// 2. A replica that learns of it makes it durable. Then it counts by the new members, and names
//    their configuration in each message. It refuses messages that name an older one. Its own votes
//    stay, and are reported as before.
// 3. The next change of a group waits until a quorum of it has taken over all objects
//    (takeover.h). So does the removal of what was given away (leftovers.h).
// 4. A change begins only when a quorum of each group that it makes has just said that it votes.
//
// Rule 2 seals a slot in its old group, also for objects that do not exist: once a quorum of the
// new group answers, every quorum of the old one has a replica that refuses.
//
// A replica that has left serves nothing, but goes on telling the members: it may be the only
// one that knows.
//
// A new member votes at once, as one that has missed everything. But an empty disk may also be its
// second one. So the configuration names the number of the disk with which it was added. With any
// other it has to rejoin (group/rejoining.h).
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/replica/group/members.h"
#include "core/replica/membership/leftovers.h"
#include "core/replica/membership/member_change.h"
#include "core/replica/membership/takeover.h"
#include "core/replica/objects.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {

class Reconfiguration {
 public:
  struct Hooks {
    // Members has another configuration now, which may be without this node.
    std::function<void()> regrouped;
    // A message that came too early has its turn.
    std::function<void(NodeId from, const Frame& frame)> receive;
    std::function<bool()> makes_do;    // Recovery::MakesDo
    std::function<void(NodeId)> poll;  // Heartbeats::Poll
  };
  Reconfiguration(ShardCore* core, Members* members, Objects* objects, Requests* requests,
                  Hooks hooks);

  // Call it once, when the shard starts.
  void Start();
  // The shard is shutting down.
  void Stop() { takeover_.Stop(); }
  // As Shard::ChangeMembers.
  absl::Status Change(MemberChange change);
  Membership membership() const;
  bool is_member() const { return members_->configuration.Find(core_->seam.self) != nullptr; }
  bool has_taken_over() const { return takeover_.done(); }

  // Sees each message first. False: it is dealt with, and no other part may have it.
  bool Admits(NodeId from, const Frame& frame);
  // The object was loaded, or has a newer entry.
  void Look(const Object& object);

 private:
  bool adopting() const {
    return members_->generations.configuration.id > members_->configuration.id;
  }
  std::string ObjectName() const;
  absl::Status MayChangeNow(const MemberChange& change, const Configuration& next) const;
  absl::Status CheckNextCanVote(const MemberChange& change, const Configuration& next) const;
  void RemoveLeftovers();
  bool ChangeMayBeChosen();
  void Receive(NodeId from, const MembersNotice& notice);
  void Adopt(const Configuration& newer);
  void CountBy(const Configuration& durable);
  void TellAgainAndAgain();
  void TellAll();
  void Tell(NodeId node);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Requests* requests_;
  Hooks hooks_;
  Takeover takeover_;
  Leftovers leftovers_;
  std::map<NodeId, ConfigurationId> taken_over_;       // by the others, as they have said
  std::map<NodeId, Instant> quiet_until_;              // towards those that are behind
  std::vector<std::pair<NodeId, Frame>> early_;        // of the configuration that is being adopted
  uint64_t blank_ = Generations::kBlankWithoutNumber;  // until its number is durable
  bool proposing_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_RECONFIGURATION_H_
