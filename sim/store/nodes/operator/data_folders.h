// The procedures that work on the nodes' data directories. Each blocks, must run as an exclusive
// procedure of the desk, and does nothing if it does not apply.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DATA_FOLDERS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DATA_FOLDERS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Returns true if `file` of a data directory belongs to a storage engine.
bool IsFileOfEngine(const FileTree::value_type& file);

// Runs `log verify`, `log dump` and `engine stats` on a snapshot of the node's directory.
void InspectFolder(OperatorDesk& desk, NodeId node);
// Runs `export` on snapshots of the directories of a majority, of which one may be stale.
void ExportFolders(OperatorDesk& desk);
// Runs `export` on a snapshot of the node's directory, which must not be reported as complete.
// REQUIRES: the node has not finished its state transfer.
void ExportUnfinishedFolder(OperatorDesk& desk, NodeId node);

// The next two lose data. REQUIRES: the faults and the clients have ended, and the cluster is
// healthy.
//
// Deletes the shards of two of three nodes, and continues with `recover-keys`. The second
// node often fails while the first one is still restoring its data.
void RecoverLostKeys(OperatorDesk& desk);
// Ends all nodes, and starts a new cluster that `recover` makes from some of their directories.
// If these are a majority, runs `export` on them too.
void RecoverNewCluster(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_DATA_FOLDERS_H_
