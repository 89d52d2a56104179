// The current state of a node, as text: its process, clock and links, its disk, and every object in
// memory and on the platter.
#ifndef PAXOSSTORE_REPORTS_STORE_DUMP_NODE_TEXT_H_
#define PAXOSSTORE_REPORTS_STORE_DUMP_NODE_TEXT_H_

#include <string>

#include "sim/store/shards/world.h"

namespace paxosstore::reports {

// Several lines. Draws nothing and changes nothing. Call it between events.
std::string NodeText(sim::World& world, NodeId node);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_STORE_DUMP_NODE_TEXT_H_
