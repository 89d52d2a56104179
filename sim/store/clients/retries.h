// Sends a request to one node after the other until it is answered. Once answers are expected, a
// request that no settled member answers fails the run.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RETRIES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RETRIES_H_

#include <functional>

#include "sim/store/clients/caller.h"

namespace paxosstore::sim::resp {

struct Call {
  NodeId node;  // the node of the first attempt
  // Returns the queries of an attempt at `node`. The answer to the last one is its outcome.
  std::function<Queries(NodeId node, bool is_retry)> queries;
  // If true, the request is also sent again after an attempt with an unknown outcome.
  bool is_repeatable = true;
  bool may_misbehave = true;
  // If set, this callback sees the answers of each attempt, and the connection that carried them.
  std::function<void(const Answers&, const Connection&)> on_answers = nullptr;
  // Receives the outcome of all attempts together, with the last reply.
  std::function<void(const Answer&)> done = nullptr;
};

void CallWithRetries(Caller& caller, Call call);
// Calls with `query`, which must be safe to repeat, beginning at `node`.
void CallWithRetries(Caller& caller, NodeId node, Query query,
                     std::function<void(const Answer&)> done);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RETRIES_H_
