// The configuration of a shard: its member nodes, and which of them hold which hash slots. Quorums
// are counted among the nodes that hold an object's slot. The rules for changing a configuration
// are in core/replica/membership/reconfiguration.h.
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

// The first data format that can store a handover, in which one node of a group replaces another
// (SlotGroup::handover).
inline constexpr uint32_t kDataFormatOfHandovers = 13;
// The minimum number of members after a membership change. With two members, the loss of one disk
// would leave no quorum.
inline constexpr size_t kMembersMin = 3;

// Returns whether `name` is valid for a zone (a failure domain): at most 64 bytes, and no control
// characters.
bool IsZoneName(std::string_view name);

// A node that is a member of a shard.
struct Member {
  NodeId id;
  // The node's host at the time it was added to the cluster. It is empty for an initial member,
  // whose address comes from the nodes' configuration files.
  std::string host = {};
  uint16_t peer_port = 0, resp_port = 0;
  // The random id of the empty disk that the node had when it was added (Generations::blank), or 0
  // if there is none.
  uint64_t blank = 0;
  // A lower bound on the member's generation, which counts how often it has lost its votes.
  Generation generation = {};
  // The member's zone (failure domain). It is empty for an initial member.
  std::string zone = {};
  friend bool operator==(const Member&, const Member&) = default;
};

// A range of hash slots whose objects are all replicated on the same nodes.
struct SlotGroup {
  Slots slots;
  std::vector<NodeId> nodes;  // the nodes that hold the slots, in ascending order
  // The id of the configuration in which `nodes` or `handover` last changed.
  ConfigurationId since = {};
  // While one node replaces another in a group of three, this holds those two nodes in ascending
  // order. The group then has four nodes, and a quorum needs a majority of both the old three and
  // the new three (Group::IsQuorum). Empty at all other times.
  std::vector<NodeId> handover = {};

  bool Has(NodeId node) const;
  // Returns the nodes and the handover of this group as a Paxos Group. The caller must set the
  // fields that are specific to one replica, such as Group::self.
  Group Replicas() const;
  friend bool operator==(const SlotGroup&, const SlotGroup&) = default;
};
// Returns the group that contains `slot`, or null if there is none. REQUIRES: `groups` is sorted by
// slot.
const SlotGroup* FindGroup(const std::vector<SlotGroup>& groups, uint32_t slot);

// One numbered version of a shard's membership, with the assignment of slots to the members.
struct Configuration {
  ConfigurationId id;
  std::vector<Member> members;  // the current members, in ascending order of id
  // The nodes that were removed from the cluster. They can never become members again.
  std::vector<NodeId> former;
  // The oldest data format that can store this configuration, or 0 if every format can.
  uint32_t data_format = 0;
  // The assignment of slot ranges to nodes, sorted by slot. Each member is in at least one group.
  // If this is empty, every member holds all slots of the shard, and no node is being replaced.
  std::vector<SlotGroup> groups = {};
  // Whether `groups` is non-empty in this configuration or was in an earlier one. Encode writes
  // `groups` only if this is true.
  bool has_had_groups = false;

  // Returns configuration 0, whose members are the cluster's initial members `nodes`.
  static Configuration OfFounders(const std::vector<NodeId>& nodes);
  // Returns whether the membership has changed since the cluster was bootstrapped.
  bool changed() const { return id != ConfigurationId(); }
  // Returns the member with the id `node`, or null if that node is not a member.
  const Member* Find(NodeId node) const;
  bool WasRemoved(NodeId node) const;
  std::vector<NodeId> Nodes() const;
  // Returns `groups` or, if all members hold all slots, the one group that they form.
  std::vector<SlotGroup> AllGroups() const;
  // Returns the nodes that have a replica of `object`, in ascending order. REQUIRES: the object
  // belongs to this shard.
  std::vector<NodeId> HoldersOf(std::string_view object) const;
  // Returns whether `node` has a replica of `object`. REQUIRES: the object belongs to this shard.
  bool Holds(NodeId node, std::string_view object) const;
  // Returns the leaving and the joining node, sorted by id, if a replica of `object` is being
  // replaced (SlotGroup::handover). Otherwise the result is empty.
  std::vector<NodeId> HandoverOf(std::string_view object) const;
  friend bool operator==(const Configuration&, const Configuration&) = default;
};

// Formats a configuration as its id and member ids, "configuration 2: 1 3 4", or with the slots of
// each group, "configuration 2: 1 2 3 (0-99), 2 3 4 (100-16383)". A group in which one of the nodes
// 1 and 4 replaces the other is "1 2 3 4 [1 4] (0-99)".
std::string ToString(const Configuration& configuration);
// Serializes a configuration. The same encoding is used on disk, in messages and in Paxos values.
// REQUIRES: configuration.changed().
std::string Encode(const Configuration& configuration);
// Parses the output of Encode. Returns InvalidArgument unless `bytes` is exactly one configuration
// that a membership change could have produced.
absl::StatusOr<Configuration> DecodeConfiguration(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_CONFIGURATION_H_
