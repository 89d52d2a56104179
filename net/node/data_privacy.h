// Closes a data directory to other users of the machine. New files are always private, but an older
// version, or an operator who made or copied the directory, may have left it open.
#ifndef PAXOSSTORE_NET_NODE_DATA_PRIVACY_H_
#define PAXOSSTORE_NET_NODE_DATA_PRIVACY_H_

#include <string>

#include "absl/status/status.h"
#include "core/runtime/file_system.h"

namespace paxosstore {

// Does nothing if `data_dir` is private. Otherwise makes the node's files in it private, and then
// the directory itself, unless it also holds files of others, as /tmp would. Continues after an
// error, and returns the first one.
absl::Status MakeDataPrivate(FileSystem& files, const std::string& data_dir);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_DATA_PRIVACY_H_
