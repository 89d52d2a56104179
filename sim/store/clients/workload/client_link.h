// The links between one simulated client and the nodes: they decide when a message arrives.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_LINK_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_LINK_H_

#include <cstdint>
#include <optional>

#include "sim/store/clients/workload/client_session.h"

namespace paxosstore::sim {

// A request of a client, or its answer.
struct ClientMessage {
  uint64_t operation = 0;  // the operation's sequence number within its client
  uint32_t attempt = 0;    // which attempt of the operation this is, from 1
  NodeId node;
  bool is_answer = false;
};

// Draws the latency of `message` if it is sent now. Returns nullopt if the message is lost.
std::optional<Duration> DrawTravel(const ClientSession& session, const ClientMessage& message);
// Decides whether the network duplicates `request`. Returns the delay from now until the copy
// arrives, or nullopt if there is no copy.
std::optional<Duration> DrawDuplicate(const ClientSession& session, const ClientMessage& request);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_LINK_H_
