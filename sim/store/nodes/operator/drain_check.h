// Checks that a node finishes a write that is in progress when it gets SIGTERM. Clients check the
// same, but few of their writes are in progress at that moment.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DRAIN_CHECK_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DRAIN_CHECK_H_

#include "absl/functional/function_ref.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Calls `restart`, which must stop `node` and start it again, while a write is sent to that node.
// Fails the run if, without any fault, the write gets no reply but takes effect. REQUIRES: a fiber
// of the desk.
void RestartDuringWrite(OperatorDesk& desk, NodeId node, absl::FunctionRef<void()> restart);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DRAIN_CHECK_H_
