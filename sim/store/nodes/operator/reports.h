// Compares what nodes and paxosctl report about the cluster with what the operator has done to it.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_REPORTS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_REPORTS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Judges the reports and some dry runs in the healthy cluster. Then stops random members or cuts a
// link, and judges the reports again. REQUIRES: this runs as an exclusive procedure of the desk,
// the faults and the clients have ended, and the cluster is healthy.
void AuditReports(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_REPORTS_H_
