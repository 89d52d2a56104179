// The procedures of docs/TLS.md. They require a fiber of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_TLS_CHANGES_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_TLS_CHANGES_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Switches TLS between nodes to "optional" and then to "required", by a rolling restart for each.
void EnablePeerTls(OperatorDesk& desk);
// Replaces the certificate authority by three rounds of SIGHUP. Then one node is asked to load a
// damaged file, and another is restarted, which shows whether all use the new certificates.
void RotateAuthority(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_TLS_CHANGES_H_
