// A replica that has forgotten something begins a new generation (core/paxoslog/generations.h):
//
// 1. It asks all others which generation of it they know, and takes the next one.
// 2. Each of them discards what earlier generations have said, makes this durable, and answers.
// 3. When all have answered, it makes its own generation durable. From then on it can recover the
//    votes that it may have forgotten, see recovery.h.
//
// An empty disk may belong to a new cluster, or may replace a lost disk. It belongs to a new
// cluster if each of the others has an empty disk itself, or had one when it heard of this one:
// then nobody has voted before. So a new cluster starts when all of its replicas have met, and
// never by mistake in the place of an old one.
//
// All others must answer. A replica that still believed a forgotten promise could build on it while
// this replica votes for something else. Objects that were not forgotten are served all the time.
// What this replica says about them is true in any generation, so it uses the generation that each
// receiver knows.
//
// The replica may also have forgotten what it knew about the others, and that is what fences a
// stale process, such as a replaced machine that boots again. So each answer says what its sender
// remembers about all members, and one answer that knows is enough. The answer of a stale process
// does not count, because the real replica would go on believing the forgotten votes. The
// configuration, with the removed nodes, needs no answer: whoever has a newer one sends that
// instead.
//
// The others are its neighbours, and the keepers of the configuration: only these can tell that it
// has no further neighbours (../membership/members_object.h).
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_REJOINING_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_REJOINING_H_

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "core/replica/group/heartbeats.h"
#include "core/replica/group/members.h"
#include "core/replica/objects.h"

namespace paxosstore {

class Rejoining {
 public:
  Rejoining(
      ShardCore* core, Members* members, Objects* objects, Heartbeats* heartbeats,
      std::function<void()> on_rejoined = [] {})
      : core_(core),
        members_(members),
        objects_(objects),
        heartbeats_(heartbeats),
        on_rejoined_(std::move(on_rejoined)) {}

  // This replica has forgotten something.
  void Begin();
  void Receive(NodeId from, const RejoinQuery& query);
  void Receive(NodeId from, const RejoinReply& reply);
  // The members have changed: all of the new ones have to answer.
  void Regroup();
  // `from` has spoken as this generation. It may have begun it before this node was a member.
  void Follow(NodeId from, Generation generation);
  // True for a message of an outdated generation.
  bool Disregards(NodeId from, const Message& message) const;
  // This replica cannot take part until it has heard from these.
  std::vector<NodeId> Awaited() const;

 private:
  struct Attempt {
    uint64_t round = 0;
    Duration patience;      // until all are asked again; grows each time, because links may be slow
    Generation generation;  // the new generation of this replica; 0 while it is still asking
    struct Reply {
      Generation known;  // of this replica
      bool may_be_new = false;
      Generation own;         // of the replier
      bool outdated = false;  // as in RejoinReply
    };
    std::map<NodeId, Reply> replies;  // answers in this round
    // All others have confirmed `generation`, though some may be stale. From then on the answers
    // of this replica count. Otherwise two replicas that rejoin would wait for each other.
    bool confirmed = false;
    bool finished = false;  // all others know; this is being made durable
    bool again = false;     // something more was forgotten in the meantime
  };

  std::set<NodeId> Others() const;
  void AskAll();
  void Ask(NodeId node);
  void LearnOfOthers(NodeId from, const RejoinReply& reply);
  void CheckReplies();
  void Announce(Generation generation);
  bool HasCurrentReply(NodeId node) const;
  RejoinReply MakeReply(NodeId to, const RejoinQuery& query) const;
  void Finish();
  void FinishAsNew();
  bool End();
  void PutAside(NodeId other, Generation generation);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Heartbeats* heartbeats_;
  std::function<void()> on_rejoined_;  // the others know the new generation
  std::unique_ptr<Attempt> attempt_;   // exists exactly while members_->rejoining
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_REJOINING_H_
