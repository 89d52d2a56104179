// The identity of a data directory.
//
// The content of a disk is valid only for one node, with one set of initial members and one number
// of shards. These decide which replica may use the fast path at entry 1, and in which shard an
// object is. If a directory were opened by another node, or after the members were edited, the node
// would vote on things that it never saw. So the first start writes the identity before any data,
// and every later start compares it. The identity also names the data format. An older version
// would mistake newer files for damaged ones, so it checks the identity before it opens any of
// them.
#ifndef PAXOSSTORE_NET_NODE_DATA_IDENTITY_H_
#define PAXOSSTORE_NET_NODE_DATA_IDENTITY_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "net/node/config.h"

namespace paxosstore {

struct DataIdentity {
  NodeId node;
  std::string cluster;
  std::vector<NodeId> members;  // the initial members
  uint32_t shards = 0;
  bool zoned = false;  // whether `members` is grouped by zone

  Placement MakePlacement() const { return Placement::Of(members, shards); }
  friend bool operator==(const DataIdentity&, const DataIdentity&) = default;
};
// Returns the owner as the identity names it: "node 1 of cluster 'shop', members 1 2 3, shards 2".
std::string Whose(const NodeConfig& config);
// Reads the identity of a data directory of any format. FailedPrecondition if there is none.
[[nodiscard]] absl::StatusOr<DataIdentity> ReadDataIdentity(const std::string& folder);
// Returns FailedPrecondition if the identity names a data format or a placement that this binary
// does not support. Returns OK if there is no readable identity.
absl::Status CheckIsSupported(const std::string& folder);
// Writes the identity of a data directory that has none. The file is durable on return.
[[nodiscard]] absl::Status WriteDataIdentity(const std::string& folder,
                                             const DataIdentity& identity);

// Claims config.data_dir, which must exist, and returns its data format. The claim is durable on
// return. A new directory gets the oldest format that this binary writes. FailedPrecondition if the
// directory belongs to another node, is not supported, or has data but no identity.
// Unavailable if it cannot be read or written.
absl::StatusOr<uint32_t> ClaimDataDirectory(const NodeConfig& config);
// Records durably that the data directory has this format from now on. Call it before anything is
// written in the format.
absl::Status SetDataFormat(const NodeConfig& config, uint32_t format);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DATA_IDENTITY_H_
