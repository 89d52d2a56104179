// The state that the parts of one simulated client share.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_SESSION_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_SESSION_H_

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class ClientCuts;
class LuaClients;

// Counts operations by outcome, and their attempts, summed over all clients of a run.
struct ClientCounters {
  uint64_t ok = 0;
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  uint64_t attempts = 0;
  uint64_t retries_answered = 0;  // operations that succeeded after more than one attempt
};

// Pointers to the objects that all simulated clients of a run share.
struct ClientContext {
  World* world;
  const WorkloadSpec* spec;
  const CommandMaker* commands;
  ClientCounters* counters;
  uint64_t* client_ids;  // the last ClientId that was assigned to any client
  // If not null, each client appends its operations to this list as they begin.
  std::vector<ScriptedOperation>* record = nullptr;
  ClientObserver* observer = nullptr;
  LuaClients* lua = nullptr;         // null if no client runs a Lua program
  const ClientCuts* cuts = nullptr;  // may be null
};

struct ClientSession {
  World& world() const { return *context.world; }
  const WorkloadSpec& spec() const { return *context.spec; }
  ClientDraws draws() const {
    return {&world().decisions(), context.spec, actor, world().options().nodes};
  }
  const std::string& NameOf(uint32_t object) const { return world().options().objects[object]; }
  // Runs `work` at the client after `delay`.
  TimerId After(Duration delay, Work work) const {
    return world().queue().Schedule(world().now() + delay, actor, EventKind::kClient,
                                    std::move(work));
  }
  // Runs `work` at a node after `delay`. The event waits while the node is paused, and is dropped
  // if the node crashes, unless `on_kill` keeps it.
  TimerId AfterAt(const ReplicaHost& host, Duration delay, Work work,
                  OnKill on_kill = OnKill::kDrop) const {
    return world().queue().Schedule(world().now() + delay, host.actor(), EventKind::kClient,
                                    std::move(work), on_kill);
  }

  const ClientContext context;
  const uint32_t number;  // the number of the client, from 1
  const ActorId actor;
  // The number of attempts that this client has sent, over all its operations.
  uint32_t attempts = 0;
  // The newest token that the client has received in an answer, or 0. A token is a timestamp from
  // the store that a request carries so that retries are recognized (WorkloadSpec::once).
  uint64_t known_token = 0;
  // The number of consecutive operations that ended with an unknown outcome after
  // Client::ExpectAnswers was called. It is counted only with WorkloadSpec::patient.
  uint32_t unknown_in_a_row = 0;
  // True once faults have ended, so that an unanswered operation is a liveness failure.
  bool answers_expected = false;
  bool stopped = false;  // True once the client must not start new operations.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_SESSION_H_
