// Blocking requests from the operator's machine to the ports of a node. All functions require a
// fiber of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_REQUESTS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_REQUESTS_H_

#include <map>
#include <string>
#include <vector>

#include "core/model/reply.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

using CommandWords = std::vector<std::string>;

// Sends `commands` as one pipeline on a new connection, after AUTH if the nodes have a password.
// Returns their replies: fewer if the connection fails or nothing arrives for `timeout`, and none
// if the login fails.
std::vector<model::Reply> Ask(OperatorDesk& desk, const Endpoint& to,
                              const std::vector<CommandWords>& commands,
                              Duration timeout = Seconds(2));

// Sends `command`, such as INFO, and returns the lines "name:value" of its reply by name. The
// result is empty if the node does not answer.
std::map<std::string, std::string> AskFields(OperatorDesk& desk, NodeId node,
                                             const CommandWords& command);

// Sends an HTTP request for `path`. Returns the response with its headers, as far as it arrives.
std::string HttpGet(OperatorDesk& desk, const Endpoint& to, const std::string& path);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_REQUESTS_H_
