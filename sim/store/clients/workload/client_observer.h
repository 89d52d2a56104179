// An interface for observing each operation and attempt of the simulated clients. An observer does
// not affect the run.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_OBSERVER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_OBSERVER_H_

#include <cstdint>

#include "core/messages/request.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Counts operations by outcome, and their attempts, summed over all clients of a run.
struct ClientCounters {
  uint64_t ok = 0;
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  uint64_t attempts = 0;
  uint64_t retries_answered = 0;  // operations that succeeded after more than one attempt
};

class ClientObserver {
 public:
  // Identifies one sending of a request. Clients are numbered from 1, and the attempts of a client
  // from 0 across all its operations. Events of an attempt may come after its operation has ended.
  struct Attempt {
    uint32_t client = 0;
    uint32_t number = 0;
  };

  virtual ~ClientObserver() = default;

  virtual void OnBegin(uint32_t client, History::Handle operation) = 0;
  // Called when an operation of `client` has ended and its outcome is recorded in the history.
  virtual void OnEnd(uint32_t client, History::Handle operation) = 0;

  // Called when a client sends `attempt` to `node`. The attempt belongs to the operation that the
  // client began last.
  virtual void OnAttempt(Attempt attempt, NodeId node) = 0;
  // Called when the request of `attempt` reaches its node.
  virtual void OnArrival(Attempt attempt) = 0;
  // Called when the node sends `result` as its answer to `attempt`.
  virtual void OnReply(Attempt attempt, const Result& result) = 0;
  // Called when the client receives the answer to `attempt`.
  virtual void OnAnswer(Attempt attempt) = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_OBSERVER_H_
