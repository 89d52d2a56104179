// The procedures `paxosctl backup` and `restore`. Both block, and require a fiber of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_BACKUPS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_BACKUPS_H_

#include <optional>
#include <string>

#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/key_space.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

struct TakenBackup {
  std::string contents;  // the bytes of the backup file
  KeyBatch keys;         // keys that were acknowledged just before the backup began
  // All keys of the cluster, if nothing was written during the backup.
  std::optional<KeySpace> all_keys = {};
};

// Writes keys and takes a backup, while other procedures may run. Returns nullopt if a node plays
// a version without backups, or the run has failed. `is_quiet` says that the faults, the clients
// and all other procedures have ended.
std::optional<TakenBackup> TakeBackup(OperatorDesk& desk, bool is_quiet = false);
// Destroys the known keys of `backup`, restores it, and requires them to be back. It rolls the
// clients' keys back too. REQUIRES: the faults and the clients have ended.
void RestoreBackup(OperatorDesk& desk, const TakenBackup& backup);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_BACKUPS_H_
