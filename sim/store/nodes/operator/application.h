// An application that uses the C++ clients of net/client, on the machine of the operator.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_APPLICATION_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_APPLICATION_H_

#include <functional>

#include "net/client/store_client.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Calls `use` with a System and with options by which a StoreClient reaches the settled members.
// REQUIRES: a fiber of the desk.
void WithClientOptions(OperatorDesk& desk,
                       const std::function<void(System&, const StoreClientOptions&)>& use);

// Sends increments through clients with random options, and checks that each took effect as often
// as its result says. REQUIRES: this runs as an exclusive procedure of the desk.
void RunApplication(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_APPLICATION_H_
