#include "storage/log/quarantine.h"

#include <algorithm>
#include <memory>

#include "absl/status/statusor.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "storage/log/bad_sectors.h"
#include "storage/log/store_files.h"

namespace paxosstore::storage {
namespace {

// A file of that name may be there from an earlier loss.
absl::StatusOr<std::string> FreeName(Disk* disk, const std::string& name) {
  ASSIGN_OR_RETURN(const std::vector<std::string> taken, disk->List());
  const std::string first = std::string(kQuarantinePrefix) + name;
  std::string free = first;
  for (int number = 2; std::ranges::binary_search(taken, free); ++number) {
    free = first + "." + std::to_string(number);
  }
  return free;
}

// Nobody waits for it: a file that has its old name after a crash is judged anew.
void KeepNames(Disk* disk) {
  disk->SyncDirectory([](const absl::Status&) {});
}

}  // namespace

void PutInQuarantine(Disk* disk, const std::string& name) {
  if (PLANTED_BUG(kDamagedFilesRemoved)) return disk->Remove(name).IgnoreError();
  SOMETIMES(kPutInQuarantine);
  DECISION(kWholeNode, "moves the damaged file {} into quarantine", name);
  const absl::StatusOr<std::string> free = FreeName(disk, name);
  if (free.ok() && disk->Rename(name, *free).ok()) KeepNames(disk);
}

void CopyToQuarantine(Disk* disk, const std::string& name) {
  const absl::StatusOr<std::unique_ptr<File>> from = disk->Open(name, OpenMode::kExisting);
  const absl::StatusOr<std::string> free = FreeName(disk, name);
  if (!from.ok() || !free.ok()) return;
  const std::string bytes = ReadWhatIsReadable(**from, 0, (*from)->Size().value_or(0));
  const absl::StatusOr<std::unique_ptr<File>> to = disk->Open(*free, OpenMode::kCreate);
  if (to.ok() && (*to)->WriteAt(0, bytes).ok()) KeepNames(disk);
}

Quarantine ListQuarantine(Disk* disk) {
  Quarantine found;
  const absl::StatusOr<std::vector<std::string>> names = disk->List();
  if (!names.ok()) return found;
  for (const std::string& name : *names) {
    if (!name.starts_with(kQuarantinePrefix) || !IsStoreFile(name)) continue;
    const absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
    if (file.ok()) found.bytes += (*file)->Size().value_or(0);
    found.files.push_back(name);
  }
  return found;
}

}  // namespace paxosstore::storage
