#include "net/admin/data_directory.h"

#include <algorithm>

#include "core/base/status_macros.h"
#include "core/runtime/files.h"
#include "net/node/data_identity.h"
#include "storage/log/format.h"

namespace paxosstore::admin {
namespace {

absl::StatusOr<bool> IsShard(FileSystem& files, const std::string& folder) {
  ASSIGN_OR_RETURN(const std::vector<std::string> names, files.List(folder));
  return std::ranges::any_of(names, [](const std::string& name) {
    return name == FileSystem::kLockName || storage::ParseSlotName(name).has_value();
  });
}

}  // namespace

absl::StatusOr<DataPath> ResolveDataPath(System& system, const std::string& path) {
  FileSystem& files = system.files();
  const absl::StatusOr<FileInfo> info = files.Stat(path);
  if (absl::IsNotFound(info.status()))
    return absl::NotFoundError(path + ": no such file or directory");
  RETURN_IF_ERROR(info.status());
  if (!info->is_directory) return DataPath{{DirectoryOf(path)}, path.substr(path.rfind('/') + 1)};
  RETURN_IF_ERROR(CheckIsSupported(system, path));
  DataPath found;
  while (true) {
    const std::string shard = path + "/shard-" + std::to_string(found.shards.size());
    const absl::StatusOr<FileInfo> next = files.Stat(shard);
    if (absl::IsNotFound(next.status())) break;
    RETURN_IF_ERROR(next.status());
    if (!next->is_directory) break;
    found.shards.push_back(shard);
  }
  if (!found.shards.empty()) return found;
  ASSIGN_OR_RETURN(const bool is_shard, IsShard(files, path));
  if (is_shard) return DataPath{{path}, ""};
  return absl::NotFoundError(path +
                             ": contains no node data. Specify a node's data_dir, or one of its "
                             "subdirectories shard-0, shard-1, ...");
}

}  // namespace paxosstore::admin
