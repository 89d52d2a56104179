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
};

// Asks the nodes, and repeats this as Insist does until all settled members and all of `also`
// answer. Returns nullopt if the run has failed.
std::optional<SlotHolders> AskSlotHolders(OperatorDesk& desk, std::set<NodeId> also = {});

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_HOLDERS_H_
