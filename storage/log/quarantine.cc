#include "storage/log/quarantine.h"

#include <memory>

#include "absl/status/statusor.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "storage/log/bad_sectors.h"
#include "storage/log/store_files.h"

namespace paxosstore::storage {
namespace {

// A file of that name may be there from an earlier loss.
std::string FreeName(Disk* disk, const std::string& name) {
  const std::string first = std::string(kQuarantinePrefix) + name;
  std::string free = first;
  for (int number = 2; disk->Open(free, OpenMode::kExisting).ok(); ++number) {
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
  if (disk->Rename(name, FreeName(disk, name)).ok()) KeepNames(disk);
}

void CopyToQuarantine(Disk* disk, const std::string& name) {
  const absl::StatusOr<std::unique_ptr<File>> from = disk->Open(name, OpenMode::kExisting);
  if (!from.ok()) return;
  const std::string bytes = ReadWhatIsReadable(**from, 0, (*from)->Size().value_or(0));
  const absl::StatusOr<std::unique_ptr<File>> to =
      disk->Open(FreeName(disk, name), OpenMode::kCreate);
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
