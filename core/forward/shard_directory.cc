#include "core/forward/shard_directory.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

// storage/FORMAT.md describes the file format.
constexpr std::string_view kDraft = "route-new", kMagic = "\x89PXRTE01";

}  // namespace

ShardDirectory::ShardDirectory(Disk* disk, IsReplicaFile is_replica_file)
    : disk_(disk), is_replica_file_(is_replica_file) {
  const absl::StatusOr<std::unique_ptr<File>> file = disk->Open(kFile, OpenMode::kExisting);
  had_file_ = !absl::IsNotFound(file.status()) && !PLANTED_BUG(kRouteForgotten);
  DECISION_IF(!had_file_, kWholeNode, "starts without a stored route (opening the file: {})",
              file.status());
  std::string bytes;
  if (!had_file_ || !file.ok() || !(*file)->ReadAt(0, (*file)->Size().value_or(0), &bytes).ok())
    return;
  if (!bytes.starts_with(kMagic)) return;
  Decoder in(std::string_view(bytes).substr(kMagic.size()));
  const uint32_t checksum = in.Fixed32();
  if (checksum != Crc32c(in.rest())) return;
  const bool deletes = in.Varint() == 1;
  members_ = DecodeConfiguration(in.rest()).value_or(Configuration());
  if (deletes && members_.changed() && !PLANTED_BUG(kHalfAReplicaOpened)) phase_ = Phase::kDeletes;
  DECISION(kWholeNode,
           "reads {} from its route file (marked for deletion: {}, resumes deleting: {})", members_,
           deletes, phase_ == Phase::kDeletes);
}

std::string ShardDirectory::Bytes() const {
  std::string checked, bytes(kMagic);
  PutVarint(checked, phase_ == Phase::kDeletes ? 1 : 0);
  checked += Encode(members_);
  PutFixed32(bytes, Crc32c(checked));
  return bytes + checked;
}

bool ShardDirectory::HasReplica() const {
  const absl::StatusOr<std::vector<std::string>> names = disk_->List();
  return !names.ok() || std::ranges::any_of(*names, is_replica_file_);
}

void ShardDirectory::Remember(const Configuration& members) {
  members_ = members;
  Continue();
}

void ShardDirectory::Delete() {
  CHECK(members_.changed());
  phase_ = Phase::kDeletes;
  Continue();
}

void ShardDirectory::Continue() {
  if (syncing_ || !members_.changed()) return;
  if (durable_ != Bytes()) return Write();
  if (phase_ == Phase::kDeletes) return RemoveOne();
  phase_ = Phase::kKeeps;
}

void ShardDirectory::Write() {
  durable_.clear();
  // After a crash, the name of an old draft may still refer to the file that it was renamed to.
  disk_->Remove(kDraft).IgnoreError();
  absl::StatusOr<std::unique_ptr<File>> draft = disk_->Open(kDraft, OpenMode::kCreate);
  if (!draft.ok() || !(*draft)->WriteAt(0, Bytes()).ok()) return;
  draft_ = *std::move(draft);
  syncing_ = true;
  draft_->Sync([this, bytes = Bytes()](const absl::Status& synced) {
    syncing_ = false;
    if (synced.ok() && disk_->Rename(kDraft, kFile).ok())
      SyncNames([this, bytes] { durable_ = bytes; });
  });
}

// Files are removed one at a time, because removing a large file takes long and other shards share
// this thread.
void ShardDirectory::RemoveOne() {
  const absl::StatusOr<std::vector<std::string>> names = disk_->List();
  if (!names.ok()) return;
  const auto next = std::ranges::find_if(*names, is_replica_file_);
  if (next == names->end()) return SyncNames([this] { phase_ = Phase::kHasDeleted; });
  DECISION(kWholeNode, "removes file {} of its former replica", *next);
  if (disk_->Remove(*next).ok()) SyncNames([] {});
}

void ShardDirectory::SyncNames(absl::AnyInvocable<void()> then) {
  syncing_ = true;
  disk_->SyncDirectory(
      [this, alive = alive_, then = std::move(then)](const absl::Status& synced) mutable {
        if (!*alive) return;
        syncing_ = false;
        draft_.reset();
        if (!synced.ok()) return;
        then();
        Continue();
      });
}

}  // namespace paxosstore
