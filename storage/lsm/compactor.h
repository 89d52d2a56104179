// Merges tables into lower levels in the background, one merge at a time, in steps.
//
// The compactor syncs the new tables and their names, then the edit of the manifest. Only then are
// the old tables obsolete, and their files are removed when no view reads them any more. Damaged
// data of the old tables is missing in the new ones. So the compactor first makes the consequences
// for the objects durable, and then the edit.
#ifndef PAXOSSTORE_STORAGE_LSM_COMPACTOR_H_
#define PAXOSSTORE_STORAGE_LSM_COMPACTOR_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "storage/log/alive.h"
#include "storage/lsm/batch_writer.h"
#include "storage/lsm/core.h"
#include "storage/lsm/damage.h"
#include "storage/lsm/flusher.h"
#include "storage/lsm/merge_job.h"
#include "storage/lsm/options.h"
#include "storage/lsm/version.h"

namespace paxosstore::storage::lsm {

struct Compaction {
  Family family = Family::kElements;
  uint32_t output_level = 0;
  std::vector<TablePtr> upper;  // of the level above (level 0: the newest first)
  std::vector<TablePtr> lower;  // of the output level, in the order of their keys
};

// When the disk is nearly full: whether this number of newer records may have made too much of the
// lowest level garbage.
bool MayFreeRoom(const Version& version, uint64_t newer_records);

// Decides which tables to merge next. It only looks at a version, and changes nothing but its own
// positions.
class CompactionPicker {
 public:
  explicit CompactionPicker(const LsmOptions& options) : options_(options) {}

  // Picks from the fullest level, relative to its limit; nullopt if no level is full. From level 0
  // it takes all tables, from any other level one table in turn.
  std::optional<Compaction> Pick(const Version& version);
  // Picks a merge that frees space: moves newer records down while they may make much of the lowest
  // level garbage. That level contains nearly all records. nullopt if there cannot be much garbage.
  std::optional<Compaction> PickForRoom(const Version& version);
  // Picks one table of `family` for which `stale` is true, to rewrite it in its level. From level 0
  // it takes all tables.
  std::optional<Compaction> PickStale(const Version& version, Family family,
                                      absl::FunctionRef<bool(const TableInfo&)> stale) const;

  // In thousandths of the level's limit.
  uint64_t Fullness(const Version& version, Family family, uint32_t level) const;

 private:
  Compaction FromLevel0(const Version& version, Family family) const;
  Compaction FromLevel(const Version& version, Family family, uint32_t level);

  const LsmOptions options_;
  // The last key that was compacted. The next table is the first one after it.
  std::array<std::array<std::string, kLevels>, kFamilies> last_;
};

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
