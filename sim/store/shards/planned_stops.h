// Stops nodes as SIGTERM stops a real one: the node refuses new requests, answers the open ones,
// drains its shards and exits.
//
// Oracle "planned changes are clean": without faults, a stop ends in time, and neither a stop nor a
// change of members leaves the outcome of a request unknown.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_PLANNED_STOPS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_PLANNED_STOPS_H_

#include <cstddef>
#include <map>

#include "core/messages/request.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kPlannedChangesName, "planned changes are clean",
               "Without faults, a planned stop ends in time, and neither a stop nor a change of "
               "members leaves the outcome of a request unknown.");

class PlannedStops {
 public:
  // Creates an object that stops nodes of `world` gracefully. No event of the world may run after
  // it is destroyed.
  explicit PlannedStops(World* world) : world_(world) {}

  // Begins a graceful stop of the node. A node that is paused, does not serve, or runs in another
  // process (as a guest) is killed instead.
  void Stop(NodeId node);
  // Starts the node. If it is stopping, it starts after it has exited.
  void Start(NodeId node);
  // Kills the nodes that are still stopping.
  void KillAll();

 private:
  struct Stopping {
    Instant since;
    bool is_draining = false;
    size_t shards_drained = 0;
    bool restarts = false;
    TimerId poll = {};
  };

  bool IsStopping(NodeId node) const { return world_->host(node, ShardId(0)).stopping(); }
  void Poll(NodeId node);

  World* const world_;
  // The state of the most recent graceful stop of each node.
  std::map<NodeId, Stopping> stops_;
};

// Fails if `result` leaves the outcome of a request unknown only because of a planned stop or a
// change of members, although there was no fault. The request reached `node` at `arrived`.
void CheckOutcomeIsKnown(World& world, NodeId node, Instant arrived, const Result& result,
                         const Operation& operation);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_PLANNED_STOPS_H_
