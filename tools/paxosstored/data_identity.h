// The identity of a data folder.
//
// The content of a disk is valid only for one node, with one set of founders and one number of
// shards. These decide which replica may use the fast path at entry 1, and in which shard an object
// is. If a folder were opened as another node's, or after the members were edited, the node would
// vote on things that it never saw. So the first start writes the identity before any data, and
// every later start compares it. The identity also names the format of the data. An older program
// would take newer files for damaged ones, so it compares this text before it opens any of them.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_DATA_IDENTITY_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_DATA_IDENTITY_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "tools/paxosstored/config.h"

namespace paxosstore {

struct DataIdentity {
  NodeId node;
  std::string cluster;
  std::vector<NodeId> members;  // with which the cluster was founded
  uint32_t shards = 0;
  bool zoned = false;   // `members` has the nodes of the first zone, then those of the next
  uint32_t groups = 1;  // sets of shards

  uint32_t AllShards() const { return shards * groups; }
  Placement MakePlacement() const { return Placement::Of(members, shards, groups); }
  friend bool operator==(const DataIdentity&, const DataIdentity&) = default;
};
// As the identity says it: "node 1 of cluster 'shop', members 1 2 3, shards 2".
std::string Whose(const NodeConfig& config);
// Reads the identity of a folder with data of any format. FailedPrecondition if there is none.
[[nodiscard]] absl::StatusOr<DataIdentity> ReadDataIdentity(const std::string& folder);
// FailedPrecondition if the identity names a data format that is newer than this program.
absl::Status CheckFormatIsKnown(const std::string& folder);
// For a folder without an identity. Durable when it returns.
[[nodiscard]] absl::Status WriteDataIdentity(const std::string& folder,
                                             const DataIdentity& identity);

// Claims config.data_dir, which must exist, and returns its data format. Durable when it returns. A
// new folder gets the oldest format that this program writes. FailedPrecondition if the folder
// belongs to another node, has an unknown data format, or has data but no identity. Unavailable if
// it cannot be read or written.
absl::StatusOr<uint32_t> ClaimDataFolder(const NodeConfig& config);
// Records durably that the folder has this data format from now on. Call it before anything is
// written in the format.
absl::Status SetDataFormat(const NodeConfig& config, uint32_t format);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_DATA_IDENTITY_H_
