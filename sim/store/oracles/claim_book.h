// The record of the claims that the replicas of one shard have made during a run. A claim is a
// statement of a replica about its own state, such as "I have voted" or "I have rejoined". The
// oracles share this record. What the disks really hold is in the ledger (ledger.h).
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_

#include <paxsim/judge.h>

#include <bitset>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "boost/container/flat_map.hpp"
#include "core/cluster/placement.h"
#include "core/messages/message.h"
#include "core/paxoslog/generations.h"
#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/listed_places.h"

namespace paxosstore::sim {

// A set of nodes, in which bit IndexOf(node) stands for `node`.
using NodeMask = std::bitset<kNodesMax>;

// A Paxos promise, and possibly an accept, that a replica has sent to another replica.
struct ShownVote {
  // The log entry that the vote is for, or 0 if the replica has sent no vote.
  EntryId entry = {};
  Ballot promised = {}, accepted = {};
  // The configuration that the replica used when it first sent this vote.
  ConfigurationId shown_in = {};
};

// What one replica has reported about one object: its votes, its open read and its last attempt.
struct ReplicaClaims {
  struct Read {
    uint64_t round = 0;
    // The newest entry that any replica had learnt to be chosen when the read began.
    EntryId learnt;
    // For each replica that has answered since, the last entry that it had accepted or learnt.
    boost::container::flat_map<NodeId, EntryId> answers = {};
  };
  using Votes = boost::container::flat_map<NodeId, ShownVote>;

  // The highest vote that the replica has sent to others. It is cleared if the replica loses it.
  ShownVote shown;
  // Set while the replica recovers from the loss of its votes on the object. It holds the votes
  // that the other replicas had sent when this replica restarted.
  std::optional<Votes> to_recover;
  // The consistent read of the object that the replica is running, or nullopt if there is none.
  std::optional<Read> read;
  // The entry of the replica's last Paxos attempt since its store was opened, or 0 if there is
  // none.
  EntryId attempted;
  // The entry at which the replica's current vote has a unanimous ballot (one that needs the votes
  // of all replicas), or 0 if there is none.
  EntryId unanimous_vote;
  // The entry as of which the replica's storage engine holds the object's data durably, or 0.
  EntryId durable_elements;
};

struct ObjectClaims {
  size_t in_ledger = 0;
  // The newest entry of the object that any replica has learnt to be chosen.
  EntryId learnt;
  // Whether the object has data in the storage engine (elements) at entry `learnt`.
  bool has_elements = false;
  // For each configuration, the object's newest entry that was first learnt to be chosen by a
  // replica that used this configuration.
  boost::container::flat_map<ConfigurationId, EntryId> learnt_in;
  boost::container::flat_map<NodeId, ReplicaClaims> replicas;
};

// What the replica on one node has reported about the shard as a whole.
struct NodeClaims {
  // The number of times that the replica's store has been opened.
  uint64_t life = 0;
  // True if the store was last opened on a disk that had gone back to an earlier state, and could
  // not know that. The replica is then not bound by what it had shown or used before. This also
  // holds for a guest, whose losses of data are not reported.
  bool may_have_forgotten = false;
  ConfigurationId counts_by;
  // The newest configuration that the replica has ever used, even before a restart or a data loss.
  ConfigurationId newest_known;
  // The newest configuration for which the replica has announced that its state transfer is done.
  ConfigurationId taken_over;
  // The replica's record of data losses and of the members, as it last read or wrote it.
  Generations generations;
  // False if the replica has started after a data loss and has not yet notified all others of it.
  bool has_rejoined = true;
  // True if, since its store was opened, the replica has learnt an entry while its disk counted as
  // empty.
  bool has_learnt_while_empty = false;
  // What the other replicas have listed for this one, since its store was opened or its
  // configuration last changed.
  ListedPlaces listed;
  // The nodes that have ever sent this replica a heartbeat which says that the sender votes.
  NodeMask told_voting_by;
};

// Stores what the replicas of one shard have stated about their own state (their claims), by node
// and by object, together with the shard's configurations.
class ClaimBook {
 public:
  // Creates an empty record for `shard`. All pointers must outlive it.
  ClaimBook(Ledger* ledger, const Placement* placement, ShardId shard);

  NodeClaims& Of(NodeId node) { return nodes_[IndexOf(node)]; }
  // Returns the record of `object`, and creates it if necessary. The reference stays valid as long
  // as the book does.
  ObjectClaims& Of(const ObjectTrack& object);
  ObjectClaims& Of(std::string_view object) { return Of(ledger_->Of(object)); }
  std::deque<ObjectClaims>& objects() { return objects_; }
  // Returns the known objects in the same hash slot as `object`, including `object` itself.
  const std::vector<ObjectClaims*>& SlotOf(const ObjectClaims& object);
  const ObjectTrack& TrackOf(const ObjectClaims& object) const {
    return ledger_->objects()[object.in_ledger];
  }
  const Ledger& ledger() const { return *ledger_; }
  const Placement& placement() const { return *placement_; }
  ShardId shard() const { return shard_; }

  // Records that `node` uses `configuration` for quorums from now on. REQUIRES: the preceding
  // configuration was recorded before.
  void CountBy(NodeId node, const Configuration& configuration);
  const Configuration& ConfigurationOf(NodeId node) { return known_[Of(node).counts_by.value()]; }
  // Returns the newest configuration that any node has used for quorums.
  ConfigurationId newest() const { return known_.back().id; }
  const std::vector<Configuration>& configurations() const { return known_; }
  // Returns one membership history for each range of hash slots that have always been on the same
  // nodes. A history covers the configurations 0 to `last`, and then `next` if that is not null.
  std::vector<MembersTrack> HistoriesUpTo(ConfigurationId last,
                                          const Configuration* next = nullptr) const;

 private:
  Ledger* const ledger_;
  const Placement* const placement_;
  const ShardId shard_;
  // All configurations of the shard so far, indexed by configuration id.
  std::vector<Configuration> known_;
  std::vector<NodeClaims> nodes_;
  std::deque<ObjectClaims> objects_;
  // The elements of `objects_` by ObjectTrack::index. It is null for all other objects.
  std::vector<ObjectClaims*> by_index_;
  std::map<uint32_t, std::vector<ObjectClaims*>> by_slot_;
};

// Whether `node` has a replica in `configuration`, according to the history `members`.
bool IsHolder(const MembersTrack& members, ConfigurationId configuration, NodeId node);
// Whether `nodes` include a quorum of `configuration`, according to the history `members`.
bool HasQuorum(const MembersTrack& members, ConfigurationId configuration, NodeMask nodes);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_
