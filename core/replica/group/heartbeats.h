// Each replica sends a heartbeat to each of its neighbours once a second, and more often at first.
// It says that the replica is there, whether it hears the receiver, whether it votes and has disk
// space, what its clock shows, how repair is to go on (repair_pace.h), and how much of its log is
// durable. It also says what the sender remembers about the receiver.
//
// The last part reveals an old disk: an old copy of the data folder, a folder that was not mounted
// for a while, or a log without its end. Such a disk looks intact by itself. But the others
// remember a newer generation of its replica, or a longer log. A replica that hears this starts
// again as after a lost disk.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_HEARTBEATS_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_HEARTBEATS_H_

#include <map>
#include <set>

#include "core/replica/group/members.h"

namespace paxosstore {

class Heartbeats {
 public:
  Heartbeats(ShardCore* core, Members* members) : core_(core), members_(members) {}

  // Starts the repeated heartbeats. Call once.
  void Start();
  void SendAll();
  // Asks a member that is no neighbour for a heartbeat: now, and with each own heartbeat until half
  // a minute has passed or the members change. It does nothing for any other node.
  void Poll(NodeId node);
  // Accepts any generation, because the sender may not know that its generation is outdated.
  void Receive(NodeId from, Generation generation, const Heartbeat& beat);

  // Whether a replica that remembers generation `known` of this node, with a log up to
  // `known_upto`, remembers more than this disk holds as generation `own`.
  bool IsOutdated(Generation own, Generation known, uint64_t known_upto) const;
  // Fails the shard with Aborted because the replica `witness` remembers a later state of this node
  // than the local disk holds. The host then restarts the shard as if its disk had been lost.
  void StopAsOutdated(NodeId witness);

 private:
  struct Polled {
    ConfigurationId in;
    Instant at;
  };
  // `asks`: the receiver is to answer with a heartbeat.
  void Send(NodeId node, bool asks = false);
  void PollAgain();
  void WriteHeardLogs();

  ShardCore* core_;
  Members* members_;
  Duration pause_ = Milliseconds(10);  // grows up to the usual interval
  std::set<NodeId> told_unheard_;      // by the last heartbeat that they were sent
  std::map<NodeId, Polled> polled_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_HEARTBEATS_H_
