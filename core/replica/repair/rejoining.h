// A replica that has forgotten something begins a new generation. Generations count a replica's
// losses of data (core/paxoslog/generations.h):
//
// 1. It asks all others which generation of it they know, and announces a higher one.
// 2. Each of them discards what earlier generations have said, makes this durable, and answers.
// 3. When all have answered, it makes its own generation durable. From then on it can recover the
//    votes that it may have forgotten, see recovery.h.
//
// A generation belongs to one disk, even if a replaced machine is still running:
//
// - A disk that holds votes of generation g announces only g+1. If a peer knows a generation that
//   this disk has not announced, the disk was replaced. The replica then stops, and is opened again
//   without its votes.
// - A disk without votes skips a number, because that number is reserved for the previous disk. A
//   peer refuses a generation that does not skip one, unless the same process repeats its query.
// - Only the first empty disk of a node that a peer has met may bootstrap in generation 0.
//
// tests/models/rejoining.pml checks these rules exhaustively. Change it together with this class.
//
// An empty disk may belong to a new cluster, or may replace a lost disk. It belongs to a new
// cluster if each of the others has an empty disk itself, or had one when it learned of this one:
// then no replica has voted before. So a new cluster starts when all of its replicas have met, and
// never by mistake in the place of an old one. A replica that may still turn out to be new confirms
// no new generation of another one.
//
// All others must answer. A replica that still relied on a forgotten promise could build on it
// while this replica votes for something else. Objects that were not forgotten are served all the
// time. What this replica says about them is true in both of its generations, so it uses the one
// that each receiver knows.
//
// The replica may also have forgotten what it knew about the others, and that is what fences a
// stale process, such as a replaced machine that boots again. So each answer says what its sender
// remembers about all members, and it is enough that one answer has this information. The answer of
// a stale process does not count, because the real replica would continue to rely on the forgotten
// votes. The configuration, with the removed nodes, needs no answer: a replica that has a newer
// configuration sends it instead of an answer.
//
// "The others" are the replica's neighbours (nodes with which it shares objects) and the keepers
// (members that vote on the configuration). Only the keepers can confirm that it has no further
// neighbours (core/cluster/members_object.h).
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_REJOINING_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_REJOINING_H_

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "core/replica/context/heartbeats.h"
#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class Rejoining {
 public:
  Rejoining(
      ShardCore* core, Members* members, Objects* objects, Heartbeats* heartbeats,
      std::function<void()> on_rejoined = [] {});

  // Starts to announce a loss of data to all other replicas, so that they discard this replica's
  // earlier messages. Call this when it may have forgotten votes.
  void Begin();
  void Receive(NodeId from, const RejoinQuery& query);
  void Receive(NodeId from, const RejoinReply& reply);
  // Call this after a change of members. Discards the replies so far, because all members of the
  // new configuration have to answer.
  void Regroup();
  // Adopts `generation` as the count of `from`'s data losses, if it is higher than the known one
  // and the members have ever changed. `from` may have begun that generation before this node
  // became a member.
  void Follow(NodeId from, Generation generation);
  // Returns true if `message` must be ignored because its generation (the sender's count of data
  // losses) is not the one known for `from`. Messages that announce a loss are never ignored.
  bool Disregards(NodeId from, const Message& message) const;
  // Returns true if `message` must be ignored until this replica knows whether it is new. Before
  // that, each object that it stores is marked as having lost its votes, and the bootstrap would
  // not remove the mark. If a majority had such marks, no quorum could vouch for the object again.
  bool ComesBeforeBootstrap(const Message& message) const;
  // Returns the nodes that have yet to acknowledge this replica's loss of data.
  std::vector<NodeId> Awaited() const;

  // Checks that an announcement is in progress exactly while this member has a loss of data to
  // announce, and that it counts as confirmed only after its new generation number was sent.
  void CheckInvariants() const;

 private:
  struct Attempt {
    // True once the start of this attempt, and with it the id of an empty disk, is durable.
    bool is_durable = false;
    uint64_t round = 0;
    // The timeout after which all others are asked again. It grows with each retry, because links
    // may be slow.
    Duration timeout;
    // The generation (count of data losses) that this replica announces; 0 while it is still asking
    // which one the others know.
    Generation generation;
    // True once a reply has shown that this replica's disk is not the first one of its node.
    bool is_known_as_old = false;
    struct Reply {
      // This replica's generation (count of data losses), as the replier knows it.
      Generation known;
      bool may_be_new = false;
      // The replier's own generation (count of data losses).
      Generation own;
      // True if the replier's state is older than this replica remembers, so it may be a stale
      // process.
      bool outdated = false;
    };
    // Maps each node to its reply to the current round of queries.
    std::map<NodeId, Reply> replies;
    // Maps each node to the RejoinReply::process of its latest reply.
    std::map<NodeId, uint64_t> processes;
    // True if `generation` may belong to another disk, so that a higher one has to be announced.
    bool contested = false;
    // True once all other replicas have acknowledged the announced `generation`, even if some of
    // the replies may come from stale processes. This replica's replies to others then use that
    // generation, so that two replicas that rejoin at the same time do not wait for each other.
    bool confirmed = false;
    // True once the announcement has succeeded, while its result is being written to disk.
    bool finished = false;
    // True if more data was lost during this attempt, so that another attempt must follow.
    bool again = false;
  };

  // Returns true if this replica may vote on some object without recovering it first.
  bool HasVotes() const;
  std::set<NodeId> Others() const;
  void AskAll();
  void Ask(NodeId node);
  void LearnOfOthers(NodeId from, const RejoinReply& reply);
  // Returns true if this replica's empty disk could belong to a new cluster, judging by itself.
  bool MayBootstrap() const;
  void CheckReplies();
  void Announce(Generation generation);
  bool HasCurrentReply(NodeId node) const;
  bool Refuses(NodeId from, const RejoinQuery& query) const;
  RejoinReply MakeReply(NodeId to, const RejoinQuery& query) const;
  void Finish();
  void FinishAsNew();
  bool End();
  void PutAside(NodeId other, Generation generation);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Heartbeats* heartbeats_;
  // Called once all other replicas have acknowledged this replica's loss of data.
  std::function<void()> on_rejoined_;
  // The announcement of a data loss that is in progress; non-null exactly while
  // members_->generations.rejoining().
  std::unique_ptr<Attempt> attempt_;
  // True from a start with an empty or salvaged log until this replica has rejoined.
  bool lost_all_votes_;
  // The random id of this process if it has started without votes, and otherwise 0.
  uint64_t process_ = 0;
  // Maps each node to the generation that it was last granted, and to the process that asked for
  // it. A restart loses this, and that process then has to announce a higher generation.
  std::map<NodeId, std::pair<Generation, uint64_t>> granted_;
  // The nodes whose entries in Generations::met_blank are known to be durable.
  std::set<NodeId> met_durably_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_REJOINING_H_
