// Writes a file so that a reader finds the old content or the new one, whatever happens.
#ifndef PAXOSSTORE_SIM_LIB_OS_REPLACE_FILE_H_
#define PAXOSSTORE_SIM_LIB_OS_REPLACE_FILE_H_

#include <string>

#include "absl/status/status.h"

namespace paxsim {

// Replaces the file at `path` atomically. A path that is not a regular file, such as /dev/stdout,
// is written in place.
[[nodiscard]] absl::Status ReplaceFile(const std::string& path, const std::string& contents);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_OS_REPLACE_FILE_H_
