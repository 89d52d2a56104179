// Each replica sends a heartbeat to each of its neighbours (nodes with which it shares objects)
// once a second, and more often after a start. A heartbeat says that the sender is alive, whether
// it receives the neighbour's messages, whether it votes and has disk space, what its clock shows,
// and how much of its log is durable. It also says what the sender remembers about the receiver.
//
// The last part reveals an outdated disk: an old copy of the data directory, a directory that was
// not mounted for a while, or a truncated log. Such a disk looks intact by itself, but the other
// replicas remember a newer generation (count of data losses) of its replica, or a longer log. A
// replica that learns this restarts as if it had lost its disk.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_HEARTBEATS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_HEARTBEATS_H_

#include <map>
#include <set>

#include "core/replica/context/members.h"

namespace paxosstore {

class Heartbeats {
 public:
  Heartbeats(ShardCore* core, Members* members) : core_(core), members_(members) {}

  // Starts the repeated heartbeats. Call once.
  void Start();
  void SendAll();
  // Asks a member that shares no objects with this node for a heartbeat: now, and again with each
  // regular heartbeat until half a minute has passed or the members change. Does nothing for any
  // other node.
  void Poll(NodeId node);
  // Handles a heartbeat that `from` sent under `generation` (its count of data losses). Accepts any
  // generation, because the sender may not know that its own is outdated.
  void Receive(NodeId from, Generation generation, const Heartbeat& beat);

  // Returns whether the local disk is older than a peer remembers it. `own` is this node's
  // generation (count of data losses). The peer remembers generation `known`, with a log that was
  // durable up to `known_upto`.
  bool IsOutdated(Generation own, Generation known, uint64_t known_upto) const;
  // Fails the shard with Aborted because the replica `witness` remembers a later state of this node
  // than the local disk holds. The host then restarts the shard as if its disk had been lost.
  void StopAsOutdated(NodeId witness);

  // Checks that heartbeats are requested (Poll) only from members that share no objects with this
  // node. The other members send them unasked.
  void CheckInvariants() const;

 private:
  struct Polled {
    ConfigurationId in;
    Instant at;
  };
  // Sends a heartbeat to `node`. If `asks` is set, `node` is asked to reply with one. If
  // `probes` is set, the heartbeat measures the round trip.
  void Send(NodeId node, bool asks, bool probes = false, Instant answers_probe = {});
  void PollAgain();
  void WriteHeardLogs();

  ShardCore* core_;
  Members* members_;
  // The delay until the next heartbeats. It doubles up to ShardOptions::heartbeat_every.
  Duration pause_ = Milliseconds(10);
  // The nodes whose last heartbeat from this replica said that their messages are not arriving
  // here.
  std::set<NodeId> told_unheard_;
  std::map<NodeId, Polled> polled_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_HEARTBEATS_H_
