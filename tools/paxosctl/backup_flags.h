// The arguments that `paxosctl backup` and `paxosctl restore` share, and the client options that
// are derived from them.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_BACKUP_FLAGS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_BACKUP_FLAGS_H_

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"
#include "core/runtime/console.h"
#include "net/client/store_client.h"

namespace paxosstore::admin {

struct BackupFlags {
  std::string address;
  std::string file;
  uint32_t timeout_s = 30;
};
void AddBackupFlags(const CliCommand& command, BackupFlags* flags);

// Returns the options for a client that tries the node at flags.address first, and then all other
// nodes that this node knows. Fails if the address is invalid or that node cannot be queried.
absl::StatusOr<StoreClientOptions> ClientOptionsFor(System& system, const BackupFlags& flags);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_BACKUP_FLAGS_H_
