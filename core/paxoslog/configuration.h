// The members of a shard, and which of them hold which slots: among these, quorums are counted.
// core/replica/membership/reconfiguration.h has the rules by which they change.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_CONFIGURATION_H_
#define PAXOSSTORE_CORE_PAXOSLOG_CONFIGURATION_H_

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/base/slots.h"
#include "core/paxos/group.h"

namespace paxosstore {

// The data format since which a group may have a handover.
inline constexpr uint32_t kDataFormatOfHandovers = 13;
// A change leaves at least so many: with two, one lost disk would stop everything.
inline constexpr size_t kMembersMin = 3;

// At most 64 bytes, and no control characters.
bool IsZoneName(std::string_view name);

struct Member {
  NodeId id;
  // Where it was when it was added. Empty for a founder, whom the nodes' files name.
  std::string host = {};
  uint16_t peer_port = 0, resp_port = 0;
  // The number of the empty disk with which it was added (Generations::blank); 0: none.
  uint64_t blank = 0;
  Generation generation = {};  // it has reached this one at least
  std::string zone = {};       // empty for a founder too
  friend bool operator==(const Member&, const Member&) = default;
};

// Slots whose objects have the same replicas.
struct SlotGroup {
  Slots slots;
  std::vector<NodeId> nodes;   // ascending
  ConfigurationId since = {};  // in this one the nodes or the handover have last changed
  // While one node takes the place of another in a group of three: these two of the four nodes,
  // ascending. The group then has a joint quorum (Group::IsQuorum). Otherwise empty.
  std::vector<NodeId> handover = {};

  bool Has(NodeId node) const;
  // Its nodes and its handover. The caller fills in what concerns a single replica.
  Group Replicas() const;
  friend bool operator==(const SlotGroup&, const SlotGroup&) = default;
};
// Null if none of them has the slot. REQUIRES: they are ascending.
const SlotGroup* FindGroup(const std::vector<SlotGroup>& groups, uint32_t slot);

struct Configuration {
  ConfigurationId id;
  std::vector<Member> members;  // ascending
  std::vector<NodeId> former;   // have left the cluster, and never come back
  uint32_t data_format = 0;     // that it needs; 0 if every format can hold it
  // Ascending; each member is in one at least. Empty: every member holds all slots of the shard,
  // and there is no handover.
  std::vector<SlotGroup> groups = {};
  // Whether this configuration or an earlier one has `groups`. Only then are they encoded.
  bool has_had_groups = false;

  static Configuration OfFounders(const std::vector<NodeId>& nodes);
  // Whether the members have ever changed.
  bool changed() const { return id != ConfigurationId(); }
  // Null if it is no member.
  const Member* Find(NodeId node) const;
  bool WasRemoved(NodeId node) const;
  std::vector<NodeId> Nodes() const;
  // Returns `groups` or, if all members hold all slots, the one group that they form.
  std::vector<SlotGroup> AllGroups() const;
  // The nodes that hold the object, ascending. REQUIRES for both: it belongs to this shard.
  std::vector<NodeId> HoldersOf(std::string_view object) const;
  bool Holds(NodeId node, std::string_view object) const;
  // SlotGroup::handover of the object's group.
  std::vector<NodeId> HandoverOf(std::string_view object) const;
  friend bool operator==(const Configuration&, const Configuration&) = default;
};

// "configuration 2: 1 3 4", or "configuration 2: 1 2 3 (0-99), 2 3 4 (100-16383)".
// A group with a handover between nodes 1 and 4 is "1 2 3 4 [1 4] (0-99)".
std::string ToString(const Configuration& configuration);
// The same bytes on disk, in messages and as a value. REQUIRES: changed().
std::string Encode(const Configuration& configuration);
// InvalidArgument unless `bytes` is exactly one configuration that a change can lead to.
absl::StatusOr<Configuration> DecodeConfiguration(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_CONFIGURATION_H_
