// One object's elements at one moment. It holds the memtables and tables of that moment, so that
// none is removed while somebody reads.
#ifndef PAXOSSTORE_STORAGE_LSM_SNAPSHOT_H_
#define PAXOSSTORE_STORAGE_LSM_SNAPSHOT_H_

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/elements/element_view.h"
#include "core/elements/storage_engine.h"
#include "storage/lsm/memtable.h"
#include "storage/lsm/object_directory.h"
#include "storage/lsm/sstable.h"
#include "storage/lsm/version.h"

namespace paxosstore::storage::lsm {

struct SnapshotState {
  TableCache* cache = nullptr;
  std::vector<std::shared_ptr<const MemTable>> memtables;  // newest first
  std::shared_ptr<const Version> version;
  BatchSeq upto;
  std::string prefix;  // of the object's keys
  BatchSeq cleared;
  std::shared_ptr<const RangeDeletes> ranges;  // null: none
  bool skips_damage = false;                   // whether cursors pass over damaged blocks

  // Whether the record is neither cleared nor in a deleted range. The record may be a deletion.
  bool Counts(std::string_view name, const RecordView& record) const;
  // False if no record of the table counts. Do not read such a table. If it is damaged, an object
  // that was given up and copied again would be given up again, without end.
  bool MayCount(const SSTable& table) const { return table.info().last >= cleared; }
};

class Snapshot : public ElementView {
 public:
  explicit Snapshot(SnapshotState state) : state_(std::move(state)) {}

  absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override;
  std::unique_ptr<ElementCursor> NewCursor() const override;
  std::unique_ptr<ElementCursor> NewRawCursor() const override;

  // Iterates over the newest record of each element, including deletions and some records that do
  // not count. May skip blocks that have nothing newer than entry `changed_after`.
  std::unique_ptr<RecordCursor> NewRecordCursor(EntryId changed_after = EntryId()) const;
  const SnapshotState& state() const { return state_; }

 private:
  absl::StatusOr<bool> GetFromTables(std::string_view key, std::string* value) const;
  // True if this table decides the result. Then `*found` and `*value` are set.
  absl::StatusOr<bool> GetFromTable(const SSTable& table, std::string_view key, bool* found,
                                    std::string* value) const;
  bool Take(std::string_view key, const RecordView& record, std::string* value) const;

  const SnapshotState state_;
};

// Finds what has changed in an object since an entry: StorageEngine::ReadChanges.
// The caller sets `version`. Skips blocks that, according to the index, have nothing newer than
// `since`.
absl::StatusOr<StorageEngine::Changes> ReadChanges(const Snapshot& snapshot, EntryId since,
                                                   std::string_view after, size_t bytes_max);

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_SNAPSHOT_H_
