// Makes the data folders of a new cluster from the data of an old one. All nodes get the same data,
// so no node has to ask another.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_NEW_CLUSTER_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_NEW_CLUSTER_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "tools/paxosctl/newest_objects.h"
#include "tools/paxosstored/data_identity.h"

namespace paxosstore::paxosctl {

struct NewClusterReport {
  uint64_t objects = 0;
  uint64_t finished = 0;                // objects with a value that may not have been chosen
  std::vector<std::string> incomplete;  // names of objects with missing elements
  std::vector<std::string> unreadable;  // names of objects without any readable data
};

// Makes the folder `to` with one data_dir for each member in `identity`: node-1, node-2, ...
// Everything is durable when it returns. `copies` is by shard of the old cluster; the new one may
// have others.
[[nodiscard]] absl::StatusOr<NewClusterReport> MakeNewCluster(
    const std::vector<CopiesOfShard>& copies, const DataIdentity& identity, const std::string& to);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_NEW_CLUSTER_H_
