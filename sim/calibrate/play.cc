#include "sim/calibrate/play.h"

#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::paxsim::calibrate {

std::string ToString(const Step& step) {
  const std::string file = "file " + std::to_string(step.file);
  switch (step.kind) {
    case Step::Kind::kOpen:
      return "open " + step.name + " as " + file;
    case Step::Kind::kWrite:
      return "write " + std::to_string(step.bytes.size()) + " bytes to " + file + " at " +
             std::to_string(step.offset);
    case Step::Kind::kTruncate:
      return "cut " + file + " to " + std::to_string(step.offset) + " bytes";
    case Step::Kind::kSync:
      return "sync " + file;
    case Step::Kind::kRename:
      return "rename " + step.name + " to " + step.to;
    case Step::Kind::kRemove:
      return "remove " + step.name;
    case Step::Kind::kSyncDirectory:
      return "sync the directory";
  }
  return "?";
}

void Player::Do(const Step& step, Done done) {
  if (step.kind == Step::Kind::kSync) return files_.at(step.file)->Sync(std::move(done));
  if (step.kind == Step::Kind::kSyncDirectory) return disk_->SyncDirectory(std::move(done));
  std::move(done)(DoAtOnce(step));
}

absl::Status Player::DoAtOnce(const Step& step) {
  switch (step.kind) {
    case Step::Kind::kOpen: {
      ASSIGN_OR_RETURN(files_[step.file], disk_->Open(step.name, OpenMode::kOpenOrCreate));
      return absl::OkStatus();
    }
    case Step::Kind::kWrite:
      return files_.at(step.file)->WriteAt(step.offset, step.bytes);
    case Step::Kind::kTruncate:
      return files_.at(step.file)->Truncate(step.offset);
    case Step::Kind::kRename:
      return disk_->Rename(step.name, step.to);
    case Step::Kind::kRemove:
      return disk_->Remove(step.name);
    case Step::Kind::kSync:
    case Step::Kind::kSyncDirectory:
      break;
  }
  return absl::InternalError("a sync is never done at once");
}

}  // namespace paxosstore::paxsim::calibrate
