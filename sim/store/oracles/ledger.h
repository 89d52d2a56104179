// Everything that is known about every entry of every object, over the whole run and all nodes. The
// oracles that watch every event share it. It only records; the oracles judge.
//
// "Durable" means: on the platter, as decoded from the bytes that the simulated disk has made
// durable. What a replica believes does not matter.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LEDGER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LEDGER_H_

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "boost/container/small_vector.hpp"
#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore::sim {

inline constexpr size_t kNodesMax = 12;

inline size_t IndexOf(NodeId node) { return node.value() - 1; }

// Identifies a Paxos value by its proposal id and a hash of its content.
struct ValueStamp {
  ProposalId id;
  uint64_t digest = 0;
  friend bool operator==(const ValueStamp&, const ValueStamp&) = default;
};
ValueStamp StampOf(const Value& value);

// The record of one ballot at one log entry: the value accepted at it, and the nodes that have made
// that vote durable.
struct AcceptTrack {
  Ballot ballot;
  ProposalId id;
  // Bit i is set if node i+1 has made this accept durable, and has not announced its loss since.
  uint16_t durable_nodes = 0;
  // Bit i is set if node i+1 made this accept durable, and then lost it because the node was put
  // back on an older machine. The other replicas may still count the vote until that node has
  // rejoined.
  uint16_t replaced_nodes = 0;
  // For each node, the configuration that it used when the accept became durable.
  std::array<uint16_t, kNodesMax> since{};
  // If not 0, the accepted value is a skip value: it has no keys, and advances the log to this
  // entry.
  EntryId skip_to = {};
};

struct EntryTrack {
  boost::container::small_vector<AcceptTrack, 2> accepts;
  std::array<Ballot, kNodesMax> durable_promise{};
  bool chosen = false;
  // The id of the chosen value. Valid only if `chosen` is true.
  ProposalId chosen_id;
  // The ballot at which a quorum first accepted the chosen value. Valid only if `chosen` is true.
  Ballot chosen_at;
  // The id of the configuration in which the value was chosen. Valid only if `chosen` is true.
  uint16_t chosen_in = 0;
  // Whether a replica has reported the content of the chosen value, so that `digest` is its hash.
  bool content_seen = false;
  uint64_t digest = 0;
  // If not 0, this entry is chosen because a skip value (one that advances the log over several
  // entries) was chosen at the earlier entry with this number.
  uint64_t skipped_from = 0;
  // The number of keys that the object has in the chosen value, or nullopt until a replica has
  // learnt that value.
  std::optional<uint32_t> live_keys;

  AcceptTrack* Find(Ballot ballot);
  const AcceptTrack* Find(Ballot ballot) const {
    return const_cast<EntryTrack*>(this)->Find(ballot);
  }
  // Returns the highest ballot at which `node` has durably accepted a value for this entry.
  Ballot DurableAccept(NodeId node) const;
};

// What one node has learnt, voted and made durable for one object.
struct NodeTrack {
  // The newest entry that the node has durably stored as chosen.
  uint64_t durable_chosen = 0;
  // The entry whose acceptor state the node last changed in memory. The next two fields are the
  // ballots of that state.
  uint64_t memory_entry = 0;
  Ballot memory_promised, memory_accepted;
  // The highest entry that the node's current process knows to be chosen.
  uint64_t known_chosen = 0;
  // The newest chosen entry that the node's disk holds now. It decreases if the disk loses data.
  uint64_t held_chosen = 0;
  // The ballot of the accept that the node's disk holds now for the entry after `held_chosen`.
  Ballot held_accept;
  // True if the node has restarted and knows that it may have lost its votes on the object.
  bool recovering = false;
  // True if the node's disk has a durable record of the object.
  bool recorded = false;
  // True if the node is back on an old machine that had been replaced, and has not rejoined yet. If
  // the replacement has voted, the other replicas ignore the node until then.
  bool fenced = false;
};

// The membership history of one object: the nodes that have its replicas in each configuration.
struct MembersTrack {
  // The nodes that have a replica of the object, indexed by configuration id.
  std::vector<std::vector<NodeId>> configurations;
  // For each node, the id of the newest configuration that it has used for quorums.
  std::array<uint16_t, kNodesMax> counts_by{};
  // For each configuration, the two nodes between which the object is moving (the one that gives it
  // away and the one that gets it). The list is empty if the configuration has no joint quorum.
  std::vector<std::vector<NodeId>> handovers = {};
  ShardId shard = {};
  // The slots that have this history. Only ClaimBook::HistoriesUpTo sets them.
  Slots slots = {};

  const std::vector<NodeId>& newest() const { return configurations.back(); }
  void Add(std::vector<NodeId> holders, std::vector<NodeId> handover);
  // Whether the nodes for which `counts` returns true form a quorum in the configuration with this
  // id: a majority, or during a handover a majority of both the old and the new members. This
  // function deliberately shares no code with the store.
  bool IsQuorum(size_t configuration, absl::FunctionRef<bool(NodeId)> counts) const;
  // Records that `node` now uses `configuration`. Returns true if it is the first node to do so.
  bool Note(NodeId node, const Configuration& configuration, std::string_view object);
  // Returns true if `node` holds the object in the newest configuration that `node` has used.
  bool IsHeldBy(NodeId node) const;
};

struct ObjectTrack {
  std::string name;
  uint32_t slot = 0;
  MembersTrack members;
  // The records of the object's log entries. Entry e is at index e-1.
  std::vector<EntryTrack> entries;
  std::array<NodeTrack, kNodesMax> nodes{};
  uint32_t index = 0;               // the position in Ledger::objects
  const char* exemption = nullptr;  // why the object is not judged (Oracles::ExemptObject), or null

  // Returns the record of `entry`, and extends `entries` up to it if necessary.
  EntryTrack& At(EntryId entry);
  // REQUIRES: the ledger has `entry`. It has every entry that an event of Oracle names.
  const EntryTrack& At(EntryId entry) const { return entries.at(entry.value() - 1); }
  // Returns the newest chosen entry, or 0 if there is none.
  uint64_t NewestChosen() const;
};

class Ledger {
 public:
  // A function that returns the membership history of an object. If the function is null, all nodes
  // hold every object.
  using ReplicasOf = std::function<MembersTrack(std::string_view object)>;
  Ledger(size_t nodes, ReplicasOf replicas_of)
      : nodes_(nodes), replicas_of_(std::move(replicas_of)) {}

  // Returns the record of `object`, and creates it if necessary.
  ObjectTrack& Of(std::string_view object);
  // Returns the record of the hash slot's default object, whose state applies to all objects of the
  // slot that a replica has no record of. Returns null if the ledger has not seen that object.
  const ObjectTrack* DefaultOf(uint32_t slot) const;
  uint64_t EntriesChosen() const;
  std::vector<ObjectTrack>& objects() { return objects_; }
  const std::vector<ObjectTrack>& objects() const { return objects_; }
  size_t nodes() const { return nodes_; }

 private:
  size_t nodes_;
  ReplicasOf replicas_of_;
  // Maps the name of an object to its index in `objects_`. Never iterated.
  absl::flat_hash_map<std::string, size_t> index_;
  // The records of all objects, in the order in which the objects were first seen.
  std::vector<ObjectTrack> objects_;
  // Maps a hash slot to the index in `objects_` of its default object (see DefaultOf). Never
  // iterated.
  absl::flat_hash_map<uint32_t, size_t> defaults_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LEDGER_H_
