// Which nodes hold an object, and in which order they serve it.
//
// In a cluster of 3 or 5 nodes (or 1) every node holds every object. In a mini-cluster, 3·C nodes
// lie in three zones, such as data centres, and every object has one replica in each zone. The
// roles of its replicas follow a pattern: which is asked first, and which next if that one is gone.
// Over all patterns each node is the first of equally many objects, and if a node fails, the others
// outside its zone take over equal parts: each then has 1 + 1/(2·C) of its load. (PaxosStore, VLDB
// 2017, section 4.1, has the pattern for C = 2.)
//
// The objects of one group of nodes form the shards of this group. All shards of the cluster are
// numbered; a node runs those of the groups to which it belongs.
//
// This is how a cluster is founded. A group keeps its slots for ever, but can move to other nodes
// (../membership). So 3 or 5 founders may begin with several groups, and give some away later.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/base/object_of_key.h"  // IWYU pragma: export

namespace paxosstore {

inline constexpr uint32_t kSlots = 16384;
// Redis Cluster's slot of an object: CRC16 (XMODEM) modulo kSlots.
uint16_t SlotOfObject(std::string_view object);

class Placement {
 public:
  using Nodes = std::vector<NodeId>;
  static constexpr size_t kZones = 3;
  // More would have more patterns than there are slots.
  static constexpr size_t kNodesOfZoneMax = 4;

  // Every node holds every object. REQUIRES: ascending nodes; slices > 0; groups > 0.
  Placement(Nodes nodes, uint32_t slices, uint32_t groups = 1);
  // A mini-cluster. REQUIRES: zones of equal size, at most kNodesOfZoneMax; slices > 0.
  Placement(const std::array<Nodes, kZones>& zones, uint32_t slices);

  const Nodes& nodes() const { return nodes_; }  // all, ascending
  uint32_t groups() const { return static_cast<uint32_t>(groups_.size()); }
  // Group g has so many shards, from g * slices() on.
  uint32_t slices() const { return slices_; }
  uint32_t shards() const { return groups() * slices_; }
  uint32_t GroupOfSlot(uint32_t slot) const { return PatternOf(slot).group; }
  // The nodes that hold the objects of a shard, ascending.
  const Nodes& ReplicasOf(ShardId shard) const { return groups_[shard.value() / slices_]; }
  bool Holds(NodeId node, ShardId shard) const;

  ShardId ShardOfObject(std::string_view object) const;
  // The replicas of an object in the order in which they serve it: the preferred one first. It owns
  // the first entry, and backs off least when proposers compete.
  const Nodes& OrderOf(std::string_view object) const;
  NodeId PreferredReplica(std::string_view object) const { return OrderOf(object).front(); }
  // The same when its group has other `members` (ascending); and the index of the first of `count`.
  Nodes OrderAmong(Nodes members, std::string_view object) const;
  size_t PreferredAmong(size_t count, std::string_view object) const;

  // For clients that choose nodes by themselves: the parts of the slots, ascending, each with the
  // nodes in the order in which they are to be asked.
  struct SlotRange {
    uint32_t first, last;  // both included
    uint32_t group;
    Nodes order;
  };
  // `members`: of each group, if they are not the founders.
  std::vector<SlotRange> SlotRanges(const std::map<uint32_t, Nodes>& members = {}) const;

 private:
  struct Pattern {
    uint32_t group;  // index in groups_
    Nodes order;
  };
  const Pattern& PatternOf(uint32_t slot) const;
  size_t TurnOf(size_t members, uint32_t slot) const;

  Nodes nodes_;
  uint32_t slices_;
  size_t runs_;  // equal parts of the slots, each within one group
  std::vector<Nodes> groups_;
  std::vector<Pattern> patterns_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
