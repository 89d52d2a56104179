// Which nodes hold an object, and in which order they serve it.
//
// In a cluster of 3 or 5 nodes (or 1) every node holds every object. In a mini-cluster, 3·C nodes
// lie in three zones, such as data centres, and every object has one replica in each zone. The
// roles of its replicas follow a pattern: which is asked first, and which next if that one is gone.
// Over all patterns each node is the first of equally many objects, and if a node fails, the others
// outside its zone take over equal parts: each then has 1 + 1/(2·C) of its load. (PaxosStore, VLDB
// 2017, section 4.1, has the pattern for C = 2.)
//
// This is how a cluster is founded. Afterwards the configuration of each shard says which nodes
// hold which of its slots (../membership).
//
// Objects are dealt out to the shards by their slots, so each shard has some of every group.
// Clusters from before data format 11 may instead have several *sets* of shards, each for other
// slots, and founded by one group of nodes.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/base/object_of_key.h"  // IWYU pragma: export
#include "core/base/slots.h"          // IWYU pragma: export
#include "core/paxoslog/configuration.h"

namespace paxosstore {

class Placement {
 public:
  using Nodes = std::vector<NodeId>;
  static constexpr size_t kZones = 3;
  // More would have more patterns than there are slots.
  static constexpr size_t kNodesOfZoneMax = 52, kNodesOfZoneWithSetsMax = 4;

  // Every node holds every object. REQUIRES: ascending nodes; slices > 0; sets > 0.
  Placement(Nodes nodes, uint32_t slices, uint32_t sets = 1);
  // A mini-cluster. REQUIRES: zones of equal size C, at most kNodesOfZoneMax; slices > 0; 1 or C³
  // sets.
  Placement(const std::array<Nodes, kZones>& zones, uint32_t slices, uint32_t sets = 1);
  // One of the two. `founders`: ascending, or zone by zone if they are more than five.
  static Placement Of(const Nodes& founders, uint32_t slices, uint32_t sets);

  const Nodes& nodes() const { return nodes_; }  // all, ascending
  uint32_t sets() const { return static_cast<uint32_t>(sets_.size()); }
  // Set s has so many shards, from s * slices() on.
  uint32_t slices() const { return slices_; }
  uint32_t shards() const { return sets() * slices_; }
  // The slots of its set. It has every slices()-th of them.
  const SlotSet& SlotsOf(ShardId shard) const { return sets_[shard.value() / slices_].slots; }
  // Its first configuration.
  const Configuration& FoundersOf(ShardId shard) const {
    return sets_[shard.value() / slices_].founders;
  }

  ShardId ShardOfObject(std::string_view object) const;
  // The replicas of an object in the order in which they serve it: the preferred one first. It owns
  // the first entry, and backs off least when proposers compete. `now`: of the object's shard.
  Nodes OrderOf(std::string_view object, const Configuration& now) const;
  NodeId PreferredReplica(std::string_view object, const Configuration& now) const;

  // For clients that choose nodes by themselves: the parts of the slots, ascending, each with the
  // nodes in the order in which they are to be asked.
  struct SlotRange {
    uint32_t first, last;  // both included
    Nodes order;
  };
  // `changed`: by set, the configuration of one of its shards, if that is not the first one.
  std::vector<SlotRange> SlotRanges(const std::map<uint32_t, Configuration>& changed = {}) const;

 private:
  struct Set {
    Configuration founders;
    SlotSet slots = {};
  };
  struct Pattern {
    uint32_t set;
    Nodes order;
  };
  void FoundOneSet(const std::array<Nodes, kZones>& zones);
  void FoundSetForEachGroup(const std::array<Nodes, kZones>& zones);
  void DealOutSlots();
  const Pattern& PatternOf(uint32_t slot) const;
  size_t TurnOf(size_t members, uint32_t slot) const;

  Nodes nodes_;
  uint32_t slices_;
  uint32_t runs_ = 1;  // equal parts of the slots, each within one set
  std::vector<Set> sets_;
  std::vector<Pattern> patterns_;  // of sets without groups
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_PLACEMENT_H_
