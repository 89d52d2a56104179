// What the replicas of one shard have said and claimed during a run. The oracles that check claims
// (claims.h) share it. The ledger has what the disks hold.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_

#include <bitset>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "boost/container/flat_map.hpp"
#include "core/cluster/placement.h"
#include "core/messages/message.h"
#include "core/paxoslog/generations.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

// A set of nodes. The bit of a node is IndexOf(node).
using NodeMask = std::bitset<kNodesMax>;

// What the oracles may ask about the machine and the process of one replica.
class ReplicaFacts {
 public:
  // Returns the generations on the platter, or nullopt if the disk is damaged.
  virtual std::optional<Generations> StoredGenerations() const = 0;
  // Returns the number of the last log record on the platter.
  virtual uint64_t StoredLogEnd() const = 0;
  // Returns an entry up to which a finished flush has made the object's elements durable. The
  // engine may report this only later.
  virtual EntryId FlushedElements(std::string_view /*object*/) const { return EntryId(); }
  // Whether the disk has neither been damaged nor returned an error.
  virtual bool DiskIsSound() const = 0;
  // Whether the disk has confirmed a write that it did not make.
  virtual bool DiskHasLied() const = 0;
  // Whether the replica's statistics say that it is behind in some object.
  virtual bool ReportsMissingData() const = 0;

 protected:
  ~ReplicaFacts() = default;
};

// A promise, and possibly a vote, that a replica has shown to another one.
struct ShownVote {
  EntryId entry = {};  // 0 if it has shown none.
  Ballot promised = {}, accepted = {};
  ConfigurationId shown_in = {};  // The configuration in which the vote was first shown.
};

// One object on one replica.
struct ReplicaClaims {
  struct Read {
    uint64_t round = 0;
    EntryId learnt;  // The newest entry that any replica had learnt when the read began.
    // For each replica that has answered since, the last entry that it had accepted or learnt.
    boost::container::flat_map<NodeId, EntryId> answers = {};
  };
  using Votes = boost::container::flat_map<NodeId, ShownVote>;

  ShownVote shown;  // The highest vote that the replica has shown and not forgotten.
  // The votes that the other replicas had shown when this replica started without its votes on the
  // object. It is set from that start until the replica may vote again.
  std::optional<Votes> to_recover;
  std::optional<Read> read;
  // The following fields describe the current life of the replica.
  EntryId attempted;         // The entry of its last attempt.
  EntryId unanimous_vote;    // The entry at which its current vote has a unanimous ballot.
  EntryId durable_elements;  // The entry as of which its engine holds the elements durably.
};

struct ObjectClaims {
  size_t in_ledger = 0;
  EntryId learnt;             // The newest entry that any replica has learnt.
  bool has_elements = false;  // Whether the object has elements at entry `learnt`.
  // For each configuration, the newest entry that was first learnt by a replica in that
  // configuration.
  boost::container::flat_map<ConfigurationId, EntryId> learnt_in;
  boost::container::flat_map<NodeId, ReplicaClaims> replicas;
};

// The replica of one node.
struct NodeClaims {
  const ReplicaFacts* facts = nullptr;
  uint64_t life = 0;  // How often its store has been opened.
  ConfigurationId counts_by;
  // The newest configuration that the replica has used in any life.
  ConfigurationId newest_known;
  // The newest configuration in which the replica has announced that it has taken over.
  ConfigurationId taken_over;
  Generations generations;  // The generations as the replica last read or wrote them.
  // False from a start that follows a loss until the replica has rejoined.
  bool has_rejoined = true;
  // The nodes that have sent this replica the last page of an object list, in its current life and
  // configuration.
  NodeMask listed_by;
  // The nodes that have ever reported to this replica in a heartbeat that they vote.
  NodeMask told_voting_by;
};

class ClaimBook {
 public:
  // All pointers must outlive the book.
  ClaimBook(Judge* judge, Ledger* ledger, const Placement* placement, ShardId shard);

  // Reports a false claim, unless the replicas may have lost data without knowing it (see Exempt
  // and DiskHasLied).
  void Fail(const char* oracle, NodeId node, const std::string& what) const;
  // Like Fail, but reports the claim even after such a loss.
  void FailAlways(const char* oracle, NodeId node, const std::string& what) const;
  // Makes Fail ignore all later claims, because a replica has lost data without knowing it.
  void Exempt() { exempt_ = true; }

  NodeClaims& Of(NodeId node) { return nodes_[IndexOf(node)]; }
  // The reference stays valid as long as the book does.
  ObjectClaims& Of(std::string_view object);
  std::deque<ObjectClaims>& objects() { return objects_; }
  // Returns the objects that have the same slot as `object`, including itself.
  const std::vector<ObjectClaims*>& SlotOf(const ObjectClaims& object);
  const ObjectTrack& TrackOf(const ObjectClaims& object) const {
    return ledger_->objects()[object.in_ledger];
  }
  const Ledger& ledger() const { return *ledger_; }
  const Placement& placement() const { return *placement_; }
  ShardId shard() const { return shard_; }

  // `node` uses `configuration` for quorums from now on.
  // REQUIRES: the previous configuration is known.
  void CountBy(NodeId node, const Configuration& configuration);
  const Configuration& ConfigurationOf(NodeId node) { return known_[Of(node).counts_by.value()]; }
  // Returns the newest configuration that any node has used for quorums.
  ConfigurationId newest() const { return known_.back().id; }
  // Returns the holders of each range of slots, in the configurations up to `last` and then in
  // `next`, if that is not null. All slots of a range have always had the same holders.
  std::vector<MembersTrack> HistoriesUpTo(ConfigurationId last,
                                          const Configuration* next = nullptr) const;

 private:
  Judge* const judge_;
  Ledger* const ledger_;
  const Placement* const placement_;
  const ShardId shard_;
  bool exempt_ = false;
  std::vector<Configuration> known_;  // Indexed by configuration id.
  std::vector<NodeClaims> nodes_;
  std::deque<ObjectClaims> objects_;
  absl::flat_hash_map<std::string, ObjectClaims*> by_name_;  // Never iterated.
  std::map<uint32_t, std::vector<ObjectClaims*>> by_slot_;
};

// Whether `node` is a holder in that configuration.
bool IsHolder(const MembersTrack& members, ConfigurationId configuration, NodeId node);
// Whether `nodes` include a quorum of that configuration.
bool HasQuorum(const MembersTrack& members, ConfigurationId configuration, NodeMask nodes);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CLAIM_BOOK_H_
