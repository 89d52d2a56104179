// Operations on whole files and directory trees, in terms of FileSystem.
#ifndef PAXOSSTORE_CORE_RUNTIME_FILES_H_
#define PAXOSSTORE_CORE_RUNTIME_FILES_H_

#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore {

// Returns the directory that contains `path`: "a/b" gives "a", "b" gives ".", and "/b" gives "/".
std::string DirectoryOf(std::string_view path);
// Returns the system's reason in an error of FileSystem, such as "File exists". It is the text
// after the last colon.
std::string ReasonOf(const absl::Status& error);

[[nodiscard]] absl::StatusOr<std::string> ReadWholeFile(FileSystem& files, const std::string& path);
// Replaces or creates the file atomically, even across a power failure. It is durable on return.
[[nodiscard]] absl::Status ReplaceFile(FileSystem& files, const std::string& path,
                                       std::string_view contents);
// Creates the directory and its missing parents. Their names are durable on return, also if a
// process that was killed in this function has created them.
[[nodiscard]] absl::Status MakeDirectories(FileSystem& files, const std::string& path);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_FILES_H_
