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

// Identifies a value by its id and its content.
struct ValueStamp {
  ProposalId id;
  uint64_t digest = 0;
  friend bool operator==(const ValueStamp&, const ValueStamp&) = default;
};
ValueStamp StampOf(const Value& value);

// One ballot at which any replica accepted something at an entry.
struct AcceptTrack {
  Ballot ballot;
  ProposalId id;
  uint16_t durable_nodes = 0;  // Bit i is set if the platter of node i+1 has ever held this accept.
  // Bit i is set if node i+1 made this accept durable, and was then put back on a machine that it
  // had used earlier. The other replicas may still count the vote until that node has rejoined.
  uint16_t replaced_nodes = 0;
  // For each node, the configuration that it used when the accept became durable.
  std::array<uint16_t, kNodesMax> since{};
  EntryId skip_to = {};  // See Value::skip_to.
};

struct EntryTrack {
  boost::container::small_vector<AcceptTrack, 2> accepts;
  std::array<Ballot, kNodesMax> durable_promise{};
  bool chosen = false;
  ProposalId chosen_id;       // Valid only if `chosen` is true, like the next two fields.
  Ballot chosen_at;           // The ballot that first had a quorum.
  uint16_t chosen_in = 0;     // The configuration of that quorum.
  bool content_seen = false;  // Whether a replica has shown the content of the chosen value.
  uint64_t digest = 0;
  uint64_t skipped_from = 0;  // If not 0, the value is a skip value that was chosen at that entry.
  // The number of live keys in the chosen value. It is set once a replica has learnt the value.
  std::optional<uint32_t> live_keys;

  AcceptTrack* Find(Ballot ballot);
  // Returns the highest ballot at which the platter of `node` has held an accept.
  Ballot DurableAccept(NodeId node) const;
};

// The state of one object at one node.
struct NodeTrack {
  uint64_t durable_chosen = 0;  // The newest entry that the platter records as chosen.
  uint64_t memory_entry = 0;    // The entry of the last OnState report of this incarnation.
  Ballot memory_promised, memory_accepted;
  uint64_t known_chosen = 0;  // The highest entry in an OnChosen report of this incarnation.
  // What the platter holds now. This is less than it held before if the disk has forgotten
  // something.
  uint64_t held_chosen = 0;  // The newest chosen entry.
  Ballot held_accept;        // The accepted ballot of the entry after `held_chosen`.
  bool recovering = false;   // The node has restarted and knows that it may have forgotten votes.
  bool recorded = false;     // The disk has a durable record of the object.
  // The node runs on a machine that had been replaced. If its replacement has voted, the other
  // replicas ignore it until it has rejoined.
  bool fenced = false;
};

// The nodes that hold one object, over the whole run.
struct MembersTrack {
  // The holders in each configuration that any node has used, indexed by configuration id.
  std::vector<std::vector<NodeId>> configurations;
  // For each node, the id of the newest configuration that it has used for quorums.
  std::array<uint16_t, kNodesMax> counts_by{};
  // The nodes of the handover in each of `configurations`, or an empty list if there is none.
  std::vector<std::vector<NodeId>> handovers = {};

  const std::vector<NodeId>& newest() const { return configurations.back(); }
  void Add(std::vector<NodeId> holders, std::vector<NodeId> handover);
  // Whether the nodes for which `counts` returns true may decide in that configuration. It shares
  // no code with the store's rule, and follows the definition of a joint quorum word by word.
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
  std::vector<EntryTrack> entries;  // Entry e is at index e-1.
  std::array<NodeTrack, kNodesMax> nodes{};

  EntryTrack& At(EntryId entry);  // Adds entries if necessary.
  // Returns the newest chosen entry, or 0 if there is none.
  uint64_t NewestChosen() const;
};

class Ledger {
 public:
  // Returns the nodes that hold an object. If the function is null, all nodes hold every object.
  using ReplicasOf = std::function<MembersTrack(std::string_view object)>;
  Ledger(size_t nodes, ReplicasOf replicas_of)
      : nodes_(nodes), replicas_of_(std::move(replicas_of)) {}

  ObjectTrack& Of(std::string_view object);
  // Returns null if nothing is known of the default object of that slot.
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
  std::vector<ObjectTrack> objects_;  // In the order in which they were first seen.
  // Maps a slot to the index of its default object in `objects_`. Never iterated.
  absl::flat_hash_map<uint32_t, size_t> defaults_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LEDGER_H_
