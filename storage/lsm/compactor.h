// Merges tables into lower levels in the background, one merge at a time, in steps.
//
// The compactor syncs the new tables and their names, then the edit of the manifest. Only then are
// the old tables obsolete, and their files are removed when no view reads them any more. Damaged
// data of the old tables is missing in the new ones. So the compactor first makes the consequences
// for the objects durable, and then the edit.
#ifndef PAXOSSTORE_STORAGE_LSM_COMPACTOR_H_
#define PAXOSSTORE_STORAGE_LSM_COMPACTOR_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "storage/log/alive.h"
#include "storage/lsm/batch_writer.h"
#include "storage/lsm/compaction_picker.h"
#include "storage/lsm/core.h"
#include "storage/lsm/damage.h"
#include "storage/lsm/flusher.h"
#include "storage/lsm/merge_job.h"

namespace paxosstore::storage::lsm {

class Compactor {
 public:
  Compactor(Core* core, BatchWriter* writer, Flusher* flusher)
      : core_(core), writer_(writer), flusher_(flusher), picker_(core->options) {}

  // Begins if there is work, but not inside the call.
  void StartSoon();
  // Merges about this many bytes now, when a writer is too fast.
  void Help(uint64_t bytes);

 private:
  void Start();
  bool RemoveDeadTables();
  bool Dead(const TableInfo& table) const;
  void RemoveIdleRanges();
  bool HasStaleRanges(const TableInfo& table) const;
  bool HasEmptied(const TableInfo& table) const;
  BatchSeq PurgedUpto(std::string_view object) const;

  void Begin(Compaction compaction);
  std::unique_ptr<RecordCursor> Inputs();
  void StepLater();
  void Step(uint64_t bytes);
  void Retry();
  void OnSynced(const absl::Status& synced);
  absl::Status BearLosses();
  void WriteEdit(const absl::Status& flushed);
  void Install(const absl::Status& edited);

  Core* const core_;
  BatchWriter* const writer_;
  Flusher* const flusher_;
  CompactionPicker picker_;
  bool starting_ = false;
  bool running_ = false;
  Compaction compaction_;          // valid while running_
  std::unique_ptr<MergeJob> job_;  // null when no steps are left
  std::unique_ptr<TableSync> sync_;
  VersionEdit edit_;
  std::vector<Loss> lost_;   // in the current merge
  std::string ranges_from_;  // where RemoveIdleRanges continues
  Alive alive_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_COMPACTOR_H_
