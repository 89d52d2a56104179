#include "net/node/data_privacy.h"

#include <vector>

#include "core/base/status_macros.h"
#include "net/node/data_identity.h"
#include "net/node/shard_owner.h"

namespace paxosstore {
namespace {

absl::Status MakeTreePrivate(FileSystem& files, const std::string& path) {
  ASSIGN_OR_RETURN(const FileInfo info, files.Stat(path));
  if (info.is_private) return absl::OkStatus();
  absl::Status status = files.MakePrivate(path);
  if (!info.is_directory) return status;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(path));
  for (const std::string& name : names) status.Update(MakeTreePrivate(files, path + "/" + name));
  return status;
}

}  // namespace

absl::Status MakeDataPrivate(FileSystem& files, const std::string& data_dir) {
  ASSIGN_OR_RETURN(const FileInfo info, files.Stat(data_dir));
  if (info.is_private) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(data_dir));
  absl::Status status;
  bool is_shared = false;
  for (const std::string& name : names) {
    if (name.starts_with("shard-") || name.starts_with(kIdentityFile) ||
        name.starts_with(kStartedFile)) {
      status.Update(MakeTreePrivate(files, data_dir + "/" + name));
    } else if (name != "lost+found") {
      is_shared = true;
    }
  }
  if (!is_shared) status.Update(files.MakePrivate(data_dir));
  return status;
}

}  // namespace paxosstore
