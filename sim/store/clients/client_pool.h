// The clients of a run at the level of shards.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_POOL_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_POOL_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/command_maker.h"

namespace paxosstore::sim {

class ClientCuts;
struct ClientGroup;
class LuaClients;
class ShardClient;
class World;

class ClientPool {
 public:
  // Creates the clients that `spec` describes. REQUIRES: the world's objects are ObjectNames(spec).
  // The world must outlive the pool, and none of its events may run after the pool is gone. If
  // `record` is not null, each operation is appended to it when it begins. The other pointers may
  // be null too, and must otherwise outlive the pool.
  ClientPool(World* world, const WorkloadSpec& spec,
             std::vector<ScriptedOperation>* record = nullptr, ClientObserver* observer = nullptr,
             LuaClients* lua = nullptr, const ClientCuts* cuts = nullptr);
  ~ClientPool();

  void Begin();
  // Lets no new operation begin. Open operations still finish.
  void Stop();
  // Keeps all clients from starting an operation before `until`. Scripted clients ignore this.
  void PauseUntil(Instant until);
  void ResetProgress();
  // Returns true if every client has had this many operations answered since ResetProgress.
  bool AllProgressed(uint32_t operations) const;
  // Returns true if no client has an open operation.
  bool idle() const;
  // Makes it a liveness failure from now on if an operation is unanswered after all its attempts,
  // which are counted anew. Also ends all faults of the clients' links, cancels long waits, and
  // stops clients from giving up early. Call this when all nodes are up and the network has healed.
  void ExpectAnswers();
  const ClientCounters& counters() const;

 private:
  WorkloadSpec spec_;
  const std::unique_ptr<ClientGroup> group_;
  std::vector<std::unique_ptr<ShardClient>> clients_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_POOL_H_
