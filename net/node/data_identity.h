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

inline constexpr char kIdentityFile[] = "IDENTITY";

// This empty file in a data directory says that the cluster has begun to declare objects
// (net/transport/declaration_use.h).
inline constexpr char kDeclaresFile[] = "SINGLE_OBJECTS";

struct DataIdentity {
  NodeId node;
  std::string cluster;
  // The ids of the nodes with which the cluster was created.
  std::vector<NodeId> members;
  uint32_t shards = 0;
  // Whether the cluster was created with zones, in which case `members` is ordered by zone.
  bool zoned = false;

  Placement MakePlacement() const { return Placement::Of(members, shards); }
  friend bool operator==(const DataIdentity&, const DataIdentity&) = default;
};
// Describes the configured node as the identity file of its data directory does, for example "node
// 1 of cluster 'shop', members 1 2 3, shards 2".
std::string Whose(const NodeConfig& config);
// Reads which node and cluster the data directory `folder` belongs to, whatever its data format.
// Returns FailedPrecondition if the directory has no identity file.
[[nodiscard]] absl::StatusOr<DataIdentity> ReadDataIdentity(System& system,
                                                            const std::string& folder);
// Checks that this binary supports the data format and the placement of objects that the data
// directory `folder` records. Returns FailedPrecondition if not, and OK if the directory has no
// readable identity file.
absl::Status CheckIsSupported(System& system, const std::string& folder);
// Records which node and cluster the data directory `folder` belongs to. The directory must not
// have an identity file yet. The file is durable on return.
[[nodiscard]] absl::Status WriteDataIdentity(System& system, const std::string& folder,
                                             const DataIdentity& identity);

// Checks that config.data_dir, which must exist, belongs to this node, and returns its data format.
// A new directory is durably marked as this node's, with the oldest format that this binary writes.
// Returns FailedPrecondition if the directory belongs to another node, is not supported, or has
// data but no identity file, and the file system's error if it cannot be read or written.
absl::StatusOr<uint32_t> ClaimDataDirectory(System& system, const NodeConfig& config);
// Records durably that the data directory has this format from now on. Call it before anything is
// written in the format.
absl::Status SetDataFormat(System& system, const NodeConfig& config, uint32_t format);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DATA_IDENTITY_H_
