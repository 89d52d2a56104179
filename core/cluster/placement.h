// Which nodes hold an object, and in which order they serve it.
//
// In a cluster of 3 or 5 nodes (or 1) every node holds every object. In a mini-cluster, 3·C nodes
// lie in three zones, such as data centres, and every object has one replica in each zone. A
// pattern gives the order of an object's replicas: which one is asked first, and which one next if
// the first is down. Over all patterns, each node is first for equally many objects. If a node
// fails, the nodes outside its zone take equal parts of its load, so each then has 1 + 1/(2·C)
// times its usual load. (PaxosStore, VLDB 2017, section 4.1, has the pattern for C = 2.)
//
// This placement applies at bootstrap. Afterwards the configuration of each shard says which nodes
// hold which of its slots (core/replica/membership).
//
// Objects are assigned to shards by their slots, so each shard has objects of every group.
#ifndef PAXOSSTORE_CORE_CLUSTER_PLACEMENT_H_
#define PAXOSSTORE_CORE_CLUSTER_PLACEMENT_H_

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/base/object_of_key.h"  // IWYU pragma: export
#include "core/paxoslog/configuration.h"

namespace paxosstore {

class Placement {
 public:
  using Nodes = std::vector<NodeId>;
  static constexpr size_t kZones = 3;
  // The maximum number of initial members in one zone (failure domain). With more, there would be
  // more possible orders of replicas than hash slots to spread over them.
  static constexpr size_t kNodesOfZoneMax = 52;

  // Creates a placement in which every node holds every object.
  // REQUIRES: `nodes` is in ascending order, and `shards` > 0.
  Placement(Nodes nodes, uint32_t shards);
  // Creates a placement in which every object has one replica in each of the three `zones` (failure
  // domains).
  // REQUIRES: the zones have equally many nodes, at most kNodesOfZoneMax, and `shards` > 0.
  Placement(const std::array<Nodes, kZones>& zones, uint32_t shards);
  // Returns the placement of a new cluster. With up to five `initial_members`, listed in ascending
  // order, every node holds every object. More nodes must be listed zone by zone; they are split
  // into three equal zones (failure domains), and every object has one replica in each.
  static Placement Of(const Nodes& initial_members, uint32_t shards);

  // Returns all initial members of the cluster, in ascending order.
  const Nodes& nodes() const { return nodes_; }
  uint32_t shards() const { return shards_; }
  // Returns the shard's initial configuration, which is the same for all shards.
  const Configuration& InitialMembersOf(ShardId) const { return initial_members_; }

  ShardId ShardOfObject(std::string_view object) const;
  // Returns the replicas of an object in the order in which they serve it. The first is the
  // preferred replica, which may write the object's first log entry without a prepare, and backs
  // off least when proposers compete. `now` is the configuration of the object's shard.
  Nodes OrderOf(std::string_view object, const Configuration& now) const;
  // Returns the replica that is asked first for `object` under the configuration `now`.
  NodeId PreferredReplica(std::string_view object, const Configuration& now) const;

  // A range of slots with its nodes, in the order in which they should be asked. This is for
  // clients that choose nodes themselves.
  struct SlotRange {
    // The first and the last hash slot of the range, both inclusive.
    uint32_t first, last;
    Nodes order;
  };
  // Returns all ranges of hash slots in ascending order, each with the nodes that serve it.
  // `newest` is the latest configuration of any shard; it may be empty if the members have never
  // changed.
  std::vector<SlotRange> SlotRanges(const Configuration& newest = {}) const;

 private:
  size_t PreferredIndex(const Configuration& now, uint32_t slot) const;

  Nodes nodes_;
  uint32_t shards_;
  Configuration initial_members_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_PLACEMENT_H_
