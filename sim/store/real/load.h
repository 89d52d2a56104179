// All clients of a run.
#ifndef PAXOSSTORE_SIM_STORE_REAL_LOAD_H_
#define PAXOSSTORE_SIM_STORE_REAL_LOAD_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/library.h"
#include "sim/store/real/node_connection.h"
#include "sim/store/real/shared_history.h"
#include "sim/store/real/waits.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

// Returns the actor id of the first client in a run at the level of shards. Real clients use the
// same ids, because their random choices are derived from them.
inline uint32_t FirstClientActor(const sim::WorldOptions& world) {
  return 1 + world.nodes * sim::PlacementOf(world).shards();
}

// The clients run in the background from the creation of this object until Stop or its destruction.
class Load {
 public:
  // All pointers must outlive the load. Nobody else may use `history` until Stop has
  // returned, except to read its clock.
  struct Context {
    const sim::Scenario* scenario;
    uint64_t seed;
    std::vector<Address> nodes;  // indexed by node id - 1
    SharedHistory* history;
  };
  struct Totals {
    sim::ClientCounters counters;
    std::vector<Wait> waits;
    // The first violation that an oracle of the clients has found.
    std::optional<sim::Failure> failure = std::nullopt;
  };

  virtual ~Load() = default;

  // Tells the clients that all faults have ended, and that each of `members` serves.
  virtual void ExpectAnswers(std::vector<NodeId> members) = 0;
  // Lets the clients finish their current operations, and stops them. Blocks until then. Call it
  // at most once.
  virtual Totals Stop() = 0;
};

// Starts the clients of PaxosStore nodes. They are the simulator's RESP clients (sim/store/clients)
// on one real event loop.
std::unique_ptr<Load> StartRespLoad(const Load::Context& context);
// Starts the clients of another system, each on a thread of its own.
std::unique_ptr<Load> StartPlainLoad(const Load::Context& context);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_LOAD_H_
