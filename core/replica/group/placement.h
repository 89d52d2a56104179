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
// This is how a cluster is founded. Without zones its members can change later (../membership).
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_

#include <array>
#include <cstdint>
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

  // Every node holds every object. REQUIRES: ascending nodes; slices > 0.
  Placement(Nodes nodes, uint32_t slices);
  // A mini-cluster. REQUIRES: zones of equal size, at most kNodesOfZoneMax; slices > 0.
  Placement(const std::array<Nodes, kZones>& zones, uint32_t slices);

  const Nodes& nodes() const { return nodes_; }  // all, ascending
  bool HasZones() const { return !zones_[0].empty(); }
  uint32_t shards() const { return static_cast<uint32_t>(groups_.size()) * slices_; }
  // The nodes that hold the objects of a shard, ascending.
  const Nodes& ReplicasOf(ShardId shard) const { return groups_[shard.value() / slices_]; }
  bool Holds(NodeId node, ShardId shard) const;

  ShardId ShardOfObject(std::string_view object) const;
  // The replicas of an object in the order in which they serve it: the preferred one first. It owns
  // the first entry, and backs off least when proposers compete.
  const Nodes& OrderOf(std::string_view object) const;
  // The same as seen from a node that does not hold the object: the replica in its own zone first.
  Nodes NearestFirst(NodeId from, std::string_view object) const;
  NodeId PreferredReplica(std::string_view object) const { return OrderOf(object).front(); }

  // For clients that choose nodes by themselves: the parts of the slots, ascending, each with the
  // nodes in the order in which they are to be asked.
  struct SlotRange {
    uint32_t first, last;  // both included
    const Nodes* order;
  };
  std::vector<SlotRange> SlotRanges() const;

 private:
  struct Pattern {
    uint32_t group;  // index in groups_
    Nodes order;
  };
  const Pattern& PatternOf(uint32_t slot) const;

  Nodes nodes_;
  uint32_t slices_;
  std::array<Nodes, kZones> zones_;  // empty without zones
  std::vector<Nodes> groups_;
  std::vector<Pattern> patterns_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
