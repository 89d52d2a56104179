// The objects of one shard of one node, in its memory and on its platter.
#ifndef PAXOSSTORE_REPORTS_STORE_DUMP_REPLICA_TEXT_H_
#define PAXOSSTORE_REPORTS_STORE_DUMP_REPLICA_TEXT_H_

#include <string>

#include "sim/store/shards/world.h"

namespace paxosstore::reports {

// Several lines, indented. The platter shows what a start would find after a power cut now that
// loses everything unsynced. The store's own recovery reads it.
std::string ReplicaText(sim::World& world, NodeId node, ShardId shard);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_STORE_DUMP_REPLICA_TEXT_H_
