// Runs `export` and `recover` on directories that are too few, stale, foreign or damaged.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DAMAGED_EXPORTS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DAMAGED_EXPORTS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Adds and removes known elements, and copies the directories halfway and at the end. Each export
// of such copies must be right, report its losses, or be refused, as OPERATIONS.md says. REQUIRES:
// this runs as an exclusive procedure of the desk, the faults have ended, and the cluster is
// healthy.
void ExportDamagedFolders(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DAMAGED_EXPORTS_H_
