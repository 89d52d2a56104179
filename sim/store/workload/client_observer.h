// Observes each operation and attempt of the clients. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_OBSERVER_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_OBSERVER_H_

#include <cstdint>

#include "core/messages/request.h"
#include "sim/store/history/history.h"

namespace paxosstore::sim {

class ClientObserver {
 public:
  // Clients are numbered from 1. The attempts of a client are numbered from 0 over all its
  // operations. Events of an attempt may come after its operation has ended.
  struct Attempt {
    uint32_t client = 0;
    uint32_t number = 0;
  };

  virtual ~ClientObserver() = default;

  virtual void OnBegin(uint32_t client, History::Handle operation) = 0;
  // Called when the history has the result of the operation.
  virtual void OnEnd(uint32_t client, History::Handle operation) = 0;

  // Called when `client` sends an attempt of the last operation that it began.
  virtual void OnAttempt(Attempt attempt, NodeId node) = 0;
  virtual void OnArrival(Attempt attempt) = 0;
  // Called when the node sends the answer.
  virtual void OnReply(Attempt attempt, const Result& result) = 0;
  // Called when the client receives the answer.
  virtual void OnAnswer(Attempt attempt) = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_OBSERVER_H_
