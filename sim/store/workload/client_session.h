// The state that the parts of one simulated client share.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_SESSION_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_SESSION_H_

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/workload/client_draws.h"
#include "sim/store/workload/client_observer.h"
#include "sim/store/workload/command_maker.h"
#include "sim/store/workload/workload_spec.h"
#include "sim/store/world/world.h"

namespace paxosstore::sim {

// The sums over all clients of a run.
struct ClientCounters {
  uint64_t ok = 0;
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  uint64_t attempts = 0;
  uint64_t retries_answered = 0;  // operations that ended OK at a later attempt
};

// What the clients of a run share.
struct ClientContext {
  World* world;
  const WorkloadSpec* spec;
  const CommandMaker* commands;
  ClientCounters* counters;
  uint64_t* client_ids;  // the last id that was given out
  // If not null, each operation is appended here when it begins.
  std::vector<ScriptedOperation>* record = nullptr;
  ClientObserver* observer = nullptr;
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
  uint32_t attempts = 0;     // The number of attempts, summed over all operations.
  uint64_t known_token = 0;  // the token of the last answer that had one
  // The number of consecutive operations with an unknown outcome since answers are expected.
  uint32_t unknown_in_a_row = 0;
  bool answers_expected = false;  // see Client::ExpectAnswers
  bool stopped = false;           // see Client::Stop
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_SESSION_H_
