// The procedure that gives a cluster its first password.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PASSWORDS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PASSWORDS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Checks that a node in protected mode refuses the operator. Then adds a password to all
// configuration files and restarts the nodes one after another. Each node must then refuse clients
// without the password, and paxosctl must work in the mixed cluster. Does nothing if the nodes have
// a password. REQUIRES: this runs as an exclusive procedure of the desk, and the faults and the
// clients have ended.
void IntroducePassword(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PASSWORDS_H_
