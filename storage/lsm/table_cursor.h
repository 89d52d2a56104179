// Moves over the records of one table, or of all tables of a level.
#ifndef PAXOSSTORE_STORAGE_LSM_TABLE_CURSOR_H_
#define PAXOSSTORE_STORAGE_LSM_TABLE_CURSOR_H_

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "storage/lsm/record.h"
#include "storage/lsm/sstable.h"

namespace paxosstore::storage::lsm {

// Handles damage. If it is empty, the cursor stops with DataLoss. Otherwise the cursor reports what
// may be lost, and continues after it. If a file cannot be opened, the cursor always stops.
using OnGap = absl::AnyInvocable<void(const TableInfo& table, const KeyInterval& lost)>;

class TableCursor : public RecordCursor {
 public:
  // `tables` are in the order of their keys and do not overlap. The cursor may skip blocks whose
  // entries are all at or before `skip_upto`. It ends before a block that cannot hold a key with
  // `prefix`, so that damage to other objects does not affect it. `cache` and `prefix` must outlive
  // the cursor.
  TableCursor(TableCache* cache, std::vector<TablePtr> tables, std::string_view prefix,
              EntryId skip_upto);
  // For reading everything once, forward only. It does not use the cache of blocks, and continues
  // after damage.
  TableCursor(TableCache* cache, std::vector<TablePtr> tables, OnGap on_gap);

  void SeekToFirst() override;
  void SeekToLast() override;
  void Seek(std::string_view key) override;
  void SeekBack(std::string_view key) override;
  void Next() override;
  void Previous() override;
  bool Valid() const override { return valid_; }
  std::string_view key() const override { return cursor_->key(); }
  const RecordView& record() const override { return record_; }
  absl::Status status() const override { return status_; }

 private:
  // False after the last table, and when status_ is an error.
  bool OpenTable(size_t table);
  // True if this block of the table is loaded. False with an OK status: the block was skipped.
  bool OpenBlock(size_t block);
  bool NextBlock();
  bool PreviousBlock();
  void SkipForward();
  void SkipBackward();
  bool TakeRecord();
  void Fail(const absl::Status& damage);

  TableCache* const cache_;
  const std::vector<TablePtr> tables_;
  const std::string_view prefix_;
  const EntryId skip_upto_;
  OnGap on_gap_;
  size_t table_ = 0;
  std::shared_ptr<TableReader> reader_;  // of table_, when opened
  size_t block_index_ = 0;
  std::shared_ptr<const Block> block_;
  std::optional<BlockCursor> cursor_;
  RecordView record_;
  bool valid_ = false;
  absl::Status status_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_TABLE_CURSOR_H_
