#include "storage/lsm/table_cursor.h"

#include <algorithm>
#include <utility>

namespace paxosstore::storage::lsm {

TableCursor::TableCursor(TableCache* cache, std::vector<TablePtr> tables, std::string_view prefix,
                         EntryId skip_upto)
    : cache_(cache), tables_(std::move(tables)), prefix_(prefix), skip_upto_(skip_upto) {}

TableCursor::TableCursor(TableCache* cache, std::vector<TablePtr> tables, OnGap on_gap)
    : cache_(cache), tables_(std::move(tables)), on_gap_(std::move(on_gap)) {}

void TableCursor::Fail(const absl::Status& damage) {
  valid_ = false;
  if (!on_gap_) {
    status_ = damage;
  } else {
    on_gap_(reader_->info(), reader_->IntervalOf(block_index_));
  }
}

bool TableCursor::OpenTable(size_t table) {
  if (table >= tables_.size()) return false;
  if (reader_ == nullptr || table != table_) {
    absl::StatusOr<std::shared_ptr<TableReader>> reader = cache_->Open(*tables_[table]);
    status_ = reader.status();
    if (!status_.ok()) return false;
    table_ = table;
    reader_ = *std::move(reader);
    block_ = nullptr;
  }
  return true;
}

bool TableCursor::OpenBlock(size_t block) {
  const bool loaded = block_ != nullptr && block == block_index_;
  block_index_ = block;
  if (loaded) return true;
  block_ = nullptr;
  if (skip_upto_ > EntryId() && reader_->block(block).newest <= skip_upto_) return false;
  absl::StatusOr<std::shared_ptr<const Block>> read =
      on_gap_ ? reader_->ReadBlock(block) : cache_->ReadBlock(*reader_, block);
  if (!read.ok()) {
    Fail(read.status());
    return false;
  }
  block_ = *std::move(read);
  cursor_.emplace(block_.get());
  return true;
}

// To the next block, perhaps of the next table, that can be opened. False at the end.
bool TableCursor::NextBlock() {
  while (status_.ok()) {
    if (reader_->block(block_index_).last_key.compare(0, prefix_.size(), prefix_) > 0) return false;
    size_t block = block_index_ + 1;
    if (block >= reader_->blocks()) {
      if (!OpenTable(table_ + 1)) return false;
      block = 0;
    }
    if (OpenBlock(block)) return true;
  }
  return false;
}

bool TableCursor::PreviousBlock() {
  while (status_.ok()) {
    if (block_index_ == 0) {
      if (table_ == 0 || !OpenTable(table_ - 1)) return false;
      block_index_ = reader_->blocks();
    }
    if (reader_->block(block_index_ - 1).last_key < prefix_) return false;
    if (OpenBlock(block_index_ - 1)) return true;
  }
  return false;
}

// What the cursor of the block stands on; false at the block's end, and where it cannot be read.
bool TableCursor::TakeRecord() {
  valid_ = cursor_->Valid() && DecodeRecord(cursor_->value(), record_);
  if (!valid_ && (cursor_->Valid() || cursor_->malformed())) {
    Fail(reader_->Damage(block_index_, "malformed block"));
  }
  return valid_;
}

void TableCursor::SkipForward() {
  while (!TakeRecord() && status_.ok() && NextBlock()) cursor_->SeekToFirst();
}

void TableCursor::SkipBackward() {
  while (!TakeRecord() && status_.ok() && PreviousBlock()) cursor_->SeekToLast();
}

void TableCursor::SeekToFirst() {
  valid_ = false;
  if (!status_.ok() || !OpenTable(0)) return;
  if (!OpenBlock(0) && !NextBlock()) return;
  cursor_->SeekToFirst();
  SkipForward();
}

void TableCursor::SeekToLast() {
  valid_ = false;
  if (!status_.ok() || tables_.empty() || !OpenTable(tables_.size() - 1)) return;
  if (!OpenBlock(reader_->blocks() - 1) && !PreviousBlock()) return;
  cursor_->SeekToLast();
  SkipBackward();
}

void TableCursor::Seek(std::string_view key) {
  valid_ = false;
  if (!status_.ok()) return;
  const auto it = std::lower_bound(tables_.begin(), tables_.end(), key,
                                   [](const TablePtr& table, std::string_view sought) {
                                     return table->info().largest < sought;
                                   });
  if (!OpenTable(static_cast<size_t>(it - tables_.begin()))) return;
  // A table whose index was made again may hold less than it says.
  const size_t block = std::min(reader_->FindBlock(key), reader_->blocks() - 1);
  if (!OpenBlock(block) && !NextBlock()) return;
  block_index_ == block ? cursor_->Seek(key) : cursor_->SeekToFirst();
  SkipForward();
}

void TableCursor::SeekBack(std::string_view key) {
  Seek(key);
  if (!status_.ok() || (valid_ && cursor_->key() == key)) return;
  valid_ ? Previous() : SeekToLast();
}

void TableCursor::Next() {
  cursor_->Next();
  SkipForward();
}

void TableCursor::Previous() {
  cursor_->Previous();
  SkipBackward();
}

}  // namespace paxosstore::storage::lsm
