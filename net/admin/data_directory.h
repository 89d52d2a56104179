// Interprets a path on the command line: a node's data directory with a subdirectory for each
// shard, the directory of one shard, or one file in it.
#ifndef PAXOSSTORE_NET_ADMIN_DATA_DIRECTORY_H_
#define PAXOSSTORE_NET_ADMIN_DATA_DIRECTORY_H_

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

struct DataPath {
  std::vector<std::string> shards;  // the directories of the shards, in order; at least one
  // If the path names a single file, its name within `shards[0]`; otherwise empty.
  std::string file;
};

// Finds the shard directories that `path` refers to. Returns NotFound unless `path` is a node's
// data directory, a shard's directory or a file in a shard's directory.
[[nodiscard]] absl::StatusOr<DataPath> ResolveDataPath(System& system, const std::string& path);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_DATA_DIRECTORY_H_
