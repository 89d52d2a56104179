// Reads and writes small text files, such as those that name a directory's owner. The calls block.
#ifndef PAXOSSTORE_NET_NODE_SMALL_FILE_H_
#define PAXOSSTORE_NET_NODE_SMALL_FILE_H_

#include <optional>
#include <string>

#include "absl/status/status.h"

namespace paxosstore {

// Returns the contents of the file at `path`, or nullopt if it cannot be opened. After a read
// error, returns the text read so far.
std::optional<std::string> ReadSmallFile(const std::string& path);
// Replaces the file atomically, even across a power failure. The file is durable on return.
absl::Status WriteSmallFile(const std::string& folder, const std::string& name,
                            const std::string& text);

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_SMALL_FILE_H_
