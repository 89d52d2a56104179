#include "storage/lsm/merge_job.h"

#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr uint64_t kRecordCost = 100;  // of looking at one, in bytes that take as long to copy

}  // namespace

MergeJob::MergeJob(Core* core, Family family, std::unique_ptr<RecordCursor> input, Keep keep,
                   uint64_t table_bytes, BatchSeq purged)
    : core_(core),
      family_(family),
      input_(std::move(input)),
      keep_(std::move(keep)),
      table_bytes_(table_bytes),
      purged_(purged) {}

MergeJob::~MergeJob() {
  if (writer_ != nullptr) core_->released.push_back(writer_->info().number);
  for (const NewTable& table : tables_) core_->released.push_back(table.info.number);
}

absl::StatusOr<bool> MergeJob::Step(uint64_t bytes) {
  if (BUGGIFY(kLsmTinyStep)) bytes = 1;
  if (!begun_) input_->SeekToFirst();
  begun_ = true;
  uint64_t seen = 0;
  for (; input_->Valid(); input_->Next()) {
    if (CROSSES(kLsmStepBytes, seen >= bytes)) return false;
    seen += input_->key().size() + input_->record().value.size() + kRecordCost;
    if (keep_(input_->key(), input_->record())) RETURN_IF_ERROR(Add());
  }
  RETURN_IF_ERROR(input_->status());
  if (writer_ != nullptr) RETURN_IF_ERROR(FinishTable());
  return true;
}

absl::Status MergeJob::Add() {
  if (writer_ == nullptr) {
    ASSIGN_OR_RETURN(writer_, TableWriter::Create(core_->disk, core_->NewFile(), family_,
                                                  core_->options, &core_->io));
  }
  RETURN_IF_ERROR(writer_->Add(input_->key(), input_->record()));
  return CROSSES(kTableBytes, writer_->data_bytes() >= table_bytes_) ? FinishTable()
                                                                     : absl::OkStatus();
}

absl::Status MergeJob::FinishTable() {
  RETURN_IF_ERROR(writer_->Finish(purged_));
  tables_.push_back({writer_->info(), writer_->TakeFile()});
  writer_ = nullptr;
  return absl::OkStatus();
}

// One sync at a time: the log's own have to get through.
void TableSync::Next() {
  if (next_ < tables_.size()) {
    return tables_[next_++].file->Sync(alive_.Guard(
        [this](const absl::Status& synced) { synced.ok() ? Next() : Finish(synced); }));
  }
  if (PLANTED_BUG(kLsmNamesNotSynced)) {
    return core_->executor->Post(alive_.Guard([this] { Finish(absl::OkStatus()); }));
  }
  core_->disk->SyncDirectory(alive_.Guard([this](const absl::Status& named) { Finish(named); }));
}

// The callee may destroy this.
void TableSync::Finish(const absl::Status& status) {
  DECISION(kWholeNode, "ends the sync of {} new tables and their names: {}", tables_.size(),
           status);
  Done done = std::move(done_);
  std::move(done)(status);
}

}  // namespace paxosstore::storage::lsm
