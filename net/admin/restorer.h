// Writes the parts of a backup to a cluster, over several connections at once. Small objects share
// one command. Every write has a request id, so a retry at another node is safe, and no delayed
// attempt takes effect after Flush has succeeded.
#ifndef PAXOSSTORE_NET_ADMIN_RESTORER_H_
#define PAXOSSTORE_NET_ADMIN_RESTORER_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <vector>

#include "net/admin/backup_file.h"
#include "net/client/store_client.h"

namespace paxosstore::admin {

class Restorer {
 public:
  // `system` must outlive the restorer. `options.restores` is ignored.
  Restorer(System& system, StoreClientOptions options);

  // Returns an error if the cluster lacks one of `databases`, or if `has_long_argument` is true and
  // the cluster takes no arguments above model::kValueBytesMax. Writes nothing.
  absl::Status CheckCluster(const std::set<uint32_t>& databases, bool has_long_argument);
  // Queues `part`, and writes the queued parts once there are a few megabytes of them. The name of
  // its object selects the database. A kLater part is written after the part before it; kFirst
  // parts are written in any order.
  absl::Status Add(BackupPart part);
  // Writes all queued parts.
  absl::Status Flush();

 private:
  // Asks a node for the size limits of a restore, unless `limits_reply_` is already set.
  absl::Status AskForLimits();

  System* const system_;
  std::deque<StoreClient> clients_;
  std::optional<model::Reply> limits_reply_;  // a node's reply to CLUSTER RESTORE
  std::set<uint32_t> checked_databases_;
  std::vector<BackupPart> queued_;
  size_t queued_bytes_ = 0;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_RESTORER_H_
