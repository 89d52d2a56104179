#include "sim/store/real/calibrate/play.h"

#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::sim::calibrate {

std::string ToString(const DiskStep& step) {
  const std::string file = "file " + std::to_string(step.file);
  switch (step.kind) {
    case DiskStep::Kind::kOpen:
      return "open " + step.name + " as " + file;
    case DiskStep::Kind::kWrite:
      return "write " + std::to_string(step.bytes.size()) + " bytes to " + file + " at " +
             std::to_string(step.offset);
    case DiskStep::Kind::kTruncate:
      return "cut " + file + " to " + std::to_string(step.offset) + " bytes";
    case DiskStep::Kind::kSync:
      return "sync " + file;
    case DiskStep::Kind::kRename:
      return "rename " + step.name + " to " + step.to;
    case DiskStep::Kind::kRemove:
      return "remove " + step.name;
    case DiskStep::Kind::kSyncDirectory:
      return "sync the directory";
  }
  return "?";
}

void Player::Do(const DiskStep& step, Done done) {
  if (step.kind == DiskStep::Kind::kSync) return files_.at(step.file)->Sync(std::move(done));
  if (step.kind == DiskStep::Kind::kSyncDirectory) return disk_->SyncDirectory(std::move(done));
  std::move(done)(DoAtOnce(step));
}

absl::Status Player::DoAtOnce(const DiskStep& step) {
  switch (step.kind) {
    case DiskStep::Kind::kOpen: {
      ASSIGN_OR_RETURN(files_[step.file], disk_->Open(step.name, OpenMode::kOpenOrCreate));
      return absl::OkStatus();
    }
    case DiskStep::Kind::kWrite:
      return files_.at(step.file)->WriteAt(step.offset, step.bytes);
    case DiskStep::Kind::kTruncate:
      return files_.at(step.file)->Truncate(step.offset);
    case DiskStep::Kind::kRename:
      return disk_->Rename(step.name, step.to);
    case DiskStep::Kind::kRemove:
      return disk_->Remove(step.name);
    case DiskStep::Kind::kSync:
    case DiskStep::Kind::kSyncDirectory:
      break;
  }
  return absl::InternalError("a sync is never done at once");
}

}  // namespace paxosstore::sim::calibrate
