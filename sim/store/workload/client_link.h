// The links between one simulated client and the nodes: they decide when a message arrives.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_LINK_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_LINK_H_

#include <cstdint>
#include <optional>

#include "sim/store/workload/client_session.h"

namespace paxosstore::sim {

// A request of a client, or its answer.
struct ClientMessage {
  uint64_t operation = 0;  // the number of the operation for its client
  uint32_t attempt = 0;    // the number of the attempt for its operation, from 1
  NodeId node;
  bool is_answer = false;
};

// Returns how long the message takes if it is sent now, or nothing if it is lost.
std::optional<Duration> DrawTravel(const ClientSession& session, const ClientMessage& message);
// Returns when a second copy of the request arrives, counted from now, or nothing if there is none.
std::optional<Duration> DrawDuplicate(const ClientSession& session, const ClientMessage& request);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_LINK_H_
