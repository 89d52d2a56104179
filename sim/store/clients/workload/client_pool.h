// All simulated clients of a run.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_POOL_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_POOL_H_

#include <algorithm>
#include <cstdint>
#include <memory>
#include <vector>

#include "sim/store/clients/workload/client.h"

namespace paxosstore::sim {

class ClientPool {
 public:
  // Creates the clients that `spec` describes. REQUIRES: the world's objects are ObjectNames(spec).
  // The world must outlive the pool, and none of its events may run after the pool is gone. If
  // `record` is not null, each operation is appended to it when it begins. The other pointers may
  // be null too, and must otherwise outlive the pool.
  ClientPool(World* world, const WorkloadSpec& spec,
             std::vector<ScriptedOperation>* record = nullptr, ClientObserver* observer = nullptr,
             LuaClients* lua = nullptr, const ClientCuts* cuts = nullptr)
      : spec_(spec), commands_(&spec_) {
    const ClientContext context{world,  &spec_,   &commands_, &counters_, &client_ids_,
                                record, observer, lua,        cuts};
    for (uint32_t i = 1; i <= spec_.clients; ++i) {
      clients_.push_back(std::make_unique<Client>(context, i));
    }
  }

  void Begin() {
    for (auto& client : clients_) client->Begin();
  }
  void Stop() {
    for (auto& client : clients_) client->Stop();
  }
  // Keeps all clients from starting an operation before `until`. Scripted clients ignore this.
  void PauseUntil(Instant until) {
    for (auto& client : clients_) client->PauseUntil(until);
  }
  void ResetProgress() {
    for (auto& client : clients_) client->ResetProgress();
  }
  // Returns true if every client has had this many operations answered since ResetProgress.
  bool AllProgressed(uint32_t operations) const {
    return std::ranges::all_of(
        clients_, [&](const auto& client) { return client->progress() >= operations; });
  }
  // Returns true if no client has an open operation.
  bool idle() const {
    return std::all_of(clients_.begin(), clients_.end(), [](const auto& c) { return c->idle(); });
  }
  // Makes it a liveness failure from now on if an operation stays unanswered (see
  // Client::ExpectAnswers). Also ends all faults of the clients' links, and stops clients from
  // giving up early.
  void ExpectAnswers() {
    spec_.loss = {};
    spec_.links = {};
    spec_.abandon = {};
    spec_.home_nodes = 0;  // A home may be down for good.
    spec_.wave_every = {};
    for (auto& client : clients_) client->ExpectAnswers();
  }
  const ClientCounters& counters() const { return counters_; }

 private:
  WorkloadSpec spec_;
  const CommandMaker commands_;
  ClientCounters counters_;
  uint64_t client_ids_ = 0;
  std::vector<std::unique_ptr<Client>> clients_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_POOL_H_
