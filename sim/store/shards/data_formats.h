// Simulated nodes negotiate the format of their data directories as real ones do
// (storage/log/format_negotiation.h). The announcements do not travel as messages: a node knows
// which formats another one reads while both run and the links between them are open.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_DATA_FORMATS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_DATA_FORMATS_H_

#include "core/base/ids.h"

namespace paxosstore::sim {

class World;

// Gives all data directories the newest format that all binaries read, because a cluster bootstraps
// only when all of its nodes have connected. REQUIRES: no node has started.
void AgreeOnFirstDataFormat(World& world);

// Raises the format of the node's data directories if all members are connected and read a newer
// one. Call it when the node begins to serve, and then once a second.
void NegotiateDataFormat(World& world, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_DATA_FORMATS_H_
