// This replica's view of the members of its shard: the configuration, and each member's generation
// (count of data losses), health and clock. Messages to members are sent through this class.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_

#include <string_view>

#include "boost/container/flat_map.hpp"
#include "core/cluster/held_groups.h"
#include "core/messages/message.h"
#include "core/replica/context/generation_tracker.h"
#include "core/replica/context/peer_health.h"
#include "core/replica/context/shard_clock.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class Members {
 public:
  explicit Members(ShardCore* core);

  // Makes `next` the configuration used for quorums. REQUIRES: `next` is durable.
  void Regroup(Configuration next);
  // Returns the object's preferred replica, which backs off least when proposers compete.
  NodeId Preferred(std::string_view object) const;
  // Sends the message `frame` to the member `to`, or drops it if `to` is no longer a member.
  void Send(NodeId to, Frame frame);
  void SendToOthers(const Group& group, const Frame& frame);
  // Derives a new incarnation number and new query numbers from `generations.own`, this replica's
  // count of data losses. Call it at the start and when that count has changed.
  void BeginGeneration();
  // Records a heartbeat that the member `from` sent under `generation` (its count of data losses).
  // Returns true if `from` is able to vote and that generation is the one known here.
  bool Receive(NodeId from, Generation generation, const Heartbeat& beat);

  // Checks that this node is in every replica group that it holds, and that it uses no
  // configuration newer than `generations` records. Also checks `generations`
  // and `health`.
  void CheckInvariants() const;

  // The members and slot placement used for quorums. If `generations` has a newer configuration,
  // that one is not durable yet.
  Configuration configuration;
  // The groups of `configuration` (sets of slots on the same nodes) in which this node is a
  // replica.
  HeldGroups groups;
  // Maps each other member to the generation (count of data losses) that it knows for this replica.
  // Messages to that member carry this number.
  boost::container::flat_map<NodeId, Generation> spoken_as;
  GenerationTracker generations;
  PeerHealth health;
  ShardClock wall_clock;

 private:
  ShardCore* core_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_MEMBERS_H_
