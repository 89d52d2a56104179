#include "storage/lsm/manifest.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::lsm {

void Manifest::Adopt(const ParsedManifest& recovered) {
  tables_ = recovered.tables;
  last_ = recovered.last;
}

void Manifest::Append(VersionEdit edit, Done durable) {
  pending_.push_back({std::move(edit), std::move(durable)});
  executor_->Post(alive_.Guard([this] { Pump(); }));
}

void Manifest::Pump() {
  if (busy_ || pending_.empty()) return;
  if (!error_.ok()) return Fail(error_);
  busy_ = true;
  // Twice as large: with many tables every edit would write all of them otherwise.
  const uint64_t limit = std::max(options_.manifest_bytes, 2 * whole_bytes_);
  if (rewrite_ || CROSSES(kManifestBytes, file_bytes_[0] > limit)) return RewriteCopy(1);
  WriteEdit();
}

void Manifest::PumpLater() {
  busy_ = false;
  room_wait_.Begin(options_.retry_after, [this] { Pump(); });
}

void Manifest::Fail(const absl::Status& error) {
  error_ = error;
  busy_ = false;
  // Whoever is told may append once more.
  std::deque<Pending> told = std::exchange(pending_, {});
  const std::weak_ptr<char> alive = alive_.Watch();
  for (Pending& pending : told) {
    if (!alive.expired()) std::move(pending.durable)(error);
  }
}

// --- One edit ---

// A copy may have got an edit which the other could not take. It is written again, the same, so
// that the two never say different things under one number.
void Manifest::WriteEdit() {
  const VersionEdit& edit = pending_.front().edit;
  std::array<uint64_t, kManifestCopies> ends = {};
  for (uint32_t i = 0; i < kManifestCopies; ++i) {
    const std::string bytes = EncodeEdit(edit, last_.Next(), i + 1, file_bytes_[i]);
    if (!files_[i]->WriteAt(file_bytes_[i], bytes).ok()) return PumpLater();
    ends[i] = file_bytes_[i] + bytes.size();
    counters_->written_bytes += bytes.size();
  }
  file_bytes_ = ends;
  syncs_left_ = kManifestCopies;
  if (PLANTED_BUG(kLsmManifestNotSynced)) {
    syncs_left_ = 1;
    return executor_->Post(alive_.Guard([this] { OnEditSynced(absl::OkStatus()); }));
  }
  for (const auto& file : files_) {
    file->Sync(alive_.Guard([this](const absl::Status& synced) { OnEditSynced(synced); }));
  }
}

void Manifest::OnEditSynced(const absl::Status& synced) {
  if (!error_.ok()) return;
  if (!synced.ok()) return Fail(synced);
  if (--syncs_left_ > 0) return;
  Pending done = std::move(pending_.front());
  pending_.pop_front();
  last_ = last_.Next();
  DECISION(kWholeNode, "takes edit {} of the manifest for durable: {} tables added, {} removed",
           last_, done.edit.added.size(), done.edit.removed);
  CHECK(tables_.Apply(done.edit));
  busy_ = false;
  const std::weak_ptr<char> alive = alive_.Watch();
  std::move(done.durable)(absl::OkStatus());
  if (!alive.expired()) Pump();
}

// --- Everything anew ---

void Manifest::RewriteCopy(uint32_t copy) {
  absl::StatusOr<std::unique_ptr<File>> file = WriteNewFile(copy);
  rewrite_ = true;  // until both are done
  if (!file.ok()) return PumpLater();
  files_[copy - 1] = *std::move(file);
  files_[copy - 1]->Sync(
      alive_.Guard([this, copy](const absl::Status& synced) { OnCopySynced(copy, synced); }));
}

absl::StatusOr<std::unique_ptr<File>> Manifest::WriteNewFile(uint32_t copy) {
  if (copy == 1) last_ = last_.Next();
  std::string bytes = EncodeManifestHeader(copy);
  bytes += EncodeEdit(tables_.AsEdit(), last_, copy, bytes.size());
  ASSIGN_OR_RETURN(std::unique_ptr<File> file,
                   disk_->Open(NewManifestName(), OpenMode::kOpenOrCreate));
  RETURN_IF_ERROR(file->Truncate(0));
  RETURN_IF_ERROR(file->WriteAt(0, bytes));
  file_bytes_[copy - 1] = whole_bytes_ = bytes.size();
  counters_->written_bytes += bytes.size();
  return file;
}

void Manifest::OnCopySynced(uint32_t copy, const absl::Status& synced) {
  if (!synced.ok()) return Fail(synced);
  const absl::Status renamed = disk_->Rename(NewManifestName(), ManifestName(copy));
  if (!renamed.ok()) return PumpLater();
  disk_->SyncDirectory(
      alive_.Guard([this, copy](const absl::Status& named) { OnCopyNamed(copy, named); }));
}

void Manifest::OnCopyNamed(uint32_t copy, const absl::Status& named) {
  if (!named.ok()) return Fail(named);
  if (copy < kManifestCopies) return RewriteCopy(copy + 1);
  rewrite_ = false;
  WriteEdit();
}

}  // namespace paxosstore::storage::lsm
