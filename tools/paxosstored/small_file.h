// The few lines of text that say whose a folder is. These calls block.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_SMALL_FILE_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_SMALL_FILE_H_

#include <optional>
#include <string>

#include "absl/status/status.h"

namespace paxosstore {

// Nothing if it cannot be opened. It ends early where it cannot be read.
std::optional<std::string> ReadSmallFile(const std::string& path);
// Durable when it returns; whole or not at all, whenever the power fails.
absl::Status WriteSmallFile(const std::string& folder, const std::string& name,
                            const std::string& text);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_SMALL_FILE_H_
