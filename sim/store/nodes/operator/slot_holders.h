// Which nodes hold which slots, according to the nodes' replies to CLUSTER MEMBERS. The procedures
// judge paxosctl by it, so it shares no code with that program's reading of the same replies.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_HOLDERS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_HOLDERS_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/base/slots.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

struct SlotHolders {
  // The newest configuration of one shard that any node knows.
  struct Shard {
    uint32_t configuration = 0;       // its number; 0 until the members change
    std::map<NodeId, SlotSet> slots;  // has only the nodes that hold slots
  };
  std::vector<Shard> shards;
  std::set<NodeId> removed;
  std::set<NodeId> transferring;  // the members that have not finished their state transfer

  // Returns the slots that `node` holds in any shard.
  SlotSet Of(NodeId node) const;
  // Returns the nodes that hold `slot` in the shard that stores the keys of this slot.
  std::vector<NodeId> HoldersOf(uint32_t slot) const;
  // Returns true if the members or the slots of some shard have ever changed.
  bool changed() const;
  // Returns the slots of the first shard, by the nodes that hold them.
  using Groups = std::map<std::set<NodeId>, SlotSet>;
  Groups GroupsOfFirstShard() const;
};

// Asks the nodes, and repeats this as Insist does until all settled members and all of `also`
// answer. Returns nullopt if the run has failed.
std::optional<SlotHolders> AskSlotHolders(OperatorDesk& desk, std::set<NodeId> also = {});

// Like AskSlotHolders, but also returns nullopt if a change is unfinished. In a result, all shards
// have the same groups.
std::optional<SlotHolders> AskSettledSlotHolders(OperatorDesk& desk);

// Returns the number of zones in which `nodes` lie. A node without a zone counts as one.
size_t CountZones(const NodeCluster& cluster, const std::set<NodeId>& nodes);
// Returns how many nodes of `group` are in `nodes`.
size_t CountAmong(const std::set<NodeId>& group, const std::set<NodeId>& nodes);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_HOLDERS_H_
