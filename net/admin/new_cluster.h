// Creates the data directories of a new cluster from the data of an old one. All nodes get the same
// data, so no node has to fetch any from another.
#ifndef PAXOSSTORE_NET_ADMIN_NEW_CLUSTER_H_
#define PAXOSSTORE_NET_ADMIN_NEW_CLUSTER_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"
#include "net/admin/newest_objects.h"
#include "net/node/data_identity.h"

namespace paxosstore::admin {

struct NewClusterReport {
  uint64_t objects = 0;
  // The number of objects that were copied with a value that a replica had accepted, but that Paxos
  // may not have chosen.
  uint64_t finished = 0;
};

// Creates the directory `to` with one data_dir for each member in `identity`: node-1, node-2, ...
// Everything is durable on return. `copies` is indexed by the shards of the old cluster; the new
// cluster may be sharded differently. Unreadable objects are left out.
[[nodiscard]] absl::StatusOr<NewClusterReport> MakeNewCluster(
    System& system, const std::vector<CopiesOfShard>& copies, const DataIdentity& identity,
    const std::string& to);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_NEW_CLUSTER_H_
