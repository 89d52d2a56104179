// The load phase of a run. Work takes virtual time in it (core/base/cost.h), and clients send more
// requests than the processors can serve, or expensive ones. LoadSpec describes the phase.
#ifndef PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_PHASE_H_
#define PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_PHASE_H_

#include "sim/store/oracles/promise.h"
#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/scenario.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kNoStarvationName, "no request starves",
               "Without faults, a request that a node has admitted succeeds, however expensive it "
               "is and whatever other clients do.");
ORACLE_PROMISE(kOverloadName, "overload keeps throughput",
               "If clients ask for three times the capacity, at least 70% of the capacity is still "
               "served.");
ORACLE_PROMISE(kRecoveryName, "throughput comes back",
               "Soon after a burst or a slowdown has ended, the cluster keeps up with its clients "
               "again.");
ORACLE_PROMISE(kShortWaitsName, "nothing holds the thread",
               "At normal speed, a message, a timer or another request waits at most 50 ms for an "
               "expensive request.");

// Runs the phase. REQUIRES: the clients have stopped, and there are three or more fixed members.
void RunLoadPhase(World& world, StoreInjector& injector, const LoadSpec& spec);

// The next two functions are the parts of the phase. They need processors of LoadSpec::slowness.

// Measures the capacity for LoadSpec::burst. Then offers three times as much, and later slows the
// processors down under half of that capacity.
void RunOverload(World& world, StoreInjector& injector, const LoadSpec& spec);

// Sends LoadSpec::expensive to one node, while a second node keeps writing the same object.
void RunExpensiveRequest(World& world, const LoadSpec& spec);

// Makes the work of `nodes` take `factor` times its cost.
void InjectSlowness(World& world, StoreInjector& injector, const std::vector<NodeId>& nodes,
                    uint32_t factor);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_PHASE_H_
