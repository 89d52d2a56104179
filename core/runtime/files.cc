#include "core/runtime/files.h"

#include <memory>

#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore {

std::string DirectoryOf(std::string_view path) {
  const size_t end_of_name = path.find_last_not_of('/');
  if (end_of_name == path.npos) return path.empty() ? "." : "/";
  const size_t slash = path.rfind('/', end_of_name);
  if (slash == path.npos) return ".";
  const size_t end = path.find_last_not_of('/', slash);
  return end == path.npos ? "/" : std::string(path.substr(0, end + 1));
}

std::string ReasonOf(const absl::Status& error) {
  const std::string message(error.message());
  const size_t colon = message.rfind(": ");
  return colon == message.npos ? message : message.substr(colon + 2);
}

absl::StatusOr<std::string> ReadWholeFile(FileSystem& files, const std::string& path) {
  constexpr auto kPieceBytes = THRESHOLD(kFileReadBytes, size_t{16} << 10);
  ASSIGN_OR_RETURN(const auto file, files.Open(path, FileSystem::Access::kRead));
  std::string contents;
  for (;;) {
    ASSIGN_OR_RETURN(const std::string piece, file->Read(kPieceBytes));
    contents += piece;
    if (piece.size() < kPieceBytes) return contents;
  }
}

absl::Status ReplaceFile(FileSystem& files, const std::string& path, std::string_view contents) {
  const std::string draft = path + ".new";
  ASSIGN_OR_RETURN(auto file, files.Open(draft, FileSystem::Access::kOverwrite));
  RETURN_IF_ERROR(file->Append(contents));
  RETURN_IF_ERROR(file->Sync());
  file.reset();
  RETURN_IF_ERROR(files.Rename(draft, path));
  return files.SyncDirectory(DirectoryOf(path));
}

// A directory is created only after the name of its parent is durable. So of the directories that
// exist, only the innermost one can have a name that is not durable.
absl::Status MakeDirectories(FileSystem& files, const std::string& path) {
  const std::string parent = DirectoryOf(path);
  absl::StatusOr<FileInfo> found = files.Stat(path);
  if (absl::IsNotFound(found.status()) && parent != path) {
    RETURN_IF_ERROR(MakeDirectories(files, parent));
    const absl::Status made = files.MakeDirectory(path);
    if (made.ok()) return files.SyncDirectory(parent);
    if (!absl::IsAlreadyExists(made)) return made;
    found = files.Stat(path);
  }
  RETURN_IF_ERROR(found.status());
  if (!found->is_directory) return absl::FailedPreconditionError(path + ": Not a directory");
  // An administrator may have put the directory into a parent that this user cannot read, or that
  // is on a read-only file system. Such a parent cannot be synced.
  const absl::Status synced = files.SyncDirectory(parent);
  const bool cannot_sync = absl::IsPermissionDenied(synced) || absl::IsInvalidArgument(synced);
  return cannot_sync ? absl::OkStatus() : synced;
}

}  // namespace paxosstore
