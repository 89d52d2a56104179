#include "net/admin/data_directory.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "core/base/status_macros.h"
#include "net/admin/read_only_disk.h"
#include "net/node/data_identity.h"
#include "storage/log/format.h"
#include "storage/posix/posix_disk.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::admin {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLock = storage::PosixDisk::kLockName;

bool IsFolder(const std::string& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored);
}

absl::StatusOr<bool> IsShard(const std::string& folder) {
  ASSIGN_OR_RETURN(const auto disk, ReadOnlyDisk::Open(folder));
  if (disk->Open(kLock, OpenMode::kExisting).ok()) return true;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, disk->List());
  return std::ranges::any_of(
      names, [](const auto& name) { return storage::ParseSlotName(name).has_value(); });
}

}  // namespace

absl::StatusOr<DataPath> ResolveDataPath(const std::string& path) {
  std::error_code ignored;
  if (!fs::exists(path, ignored)) return absl::NotFoundError(path + ": no such file or directory");
  if (!IsFolder(path)) {
    const std::string parent = fs::path(path).parent_path().string();
    return DataPath{{parent.empty() ? "." : parent}, fs::path(path).filename().string()};
  }
  RETURN_IF_ERROR(CheckIsSupported(path));
  DataPath found;
  const std::string shard = path + "/shard-";
  for (int i = 0; IsFolder(shard + std::to_string(i)); ++i) {
    found.shards.push_back(shard + std::to_string(i));
  }
  if (!found.shards.empty()) return found;
  ASSIGN_OR_RETURN(const bool is_shard, IsShard(path));
  if (is_shard) return DataPath{{path}, ""};
  return absl::NotFoundError(path +
                             ": contains no node data. Specify a node's data_dir, or one of its "
                             "subdirectories shard-0, shard-1, ...");
}

std::optional<int> NodeAtWork(const std::string& shard) {
  const std::string path = shard + "/" + std::string(kLock);
  const storage::FileDescriptor lock(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!lock.valid() || ::flock(lock.get(), LOCK_SH | LOCK_NB) == 0) return std::nullopt;
  int process = 0;
  std::ifstream(path) >> process;
  return process;
}

}  // namespace paxosstore::admin
