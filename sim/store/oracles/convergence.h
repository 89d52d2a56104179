// Oracle "replicas converge": when all nodes are up and the network is healthy, all replicas
// eventually have the same version and value of every object, with nothing pending.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_CONVERGENCE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_CONVERGENCE_H_

#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/shard.h"
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kConvergenceName, "replicas converge",
               "Once the faults are over and the clients have stopped, all replicas reach the same "
               "version and value of each object, and no entry stays pending.");

// Returns the entry whose elements the engine must hold. That is the newest chosen entry, or 0 if
// that entry has no elements.
EntryId ElementsDue(const LogState& log);

// Compares one object at all replicas, which may be in any order. Returns the difference as text,
// or nullopt if there is none. An engine that is behind its log counts as a difference.
std::optional<std::string> FindDivergence(const std::string& object,
                                          const std::vector<ReplicaState>& replicas);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_CONVERGENCE_H_
