#include "storage/lsm/snapshot.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/base/status_macros.h"
#include "storage/lsm/merging_cursor.h"
#include "storage/lsm/table_cursor.h"

namespace paxosstore::storage::lsm {
namespace {

// Shows the newest records of one object: all of them if it is raw, otherwise the live elements.
class ObjectCursor : public ElementCursor {
 public:
  ObjectCursor(const SnapshotState* state, std::unique_ptr<RecordCursor> records, bool raw)
      : state_(state), end_(PrefixEnd(state->prefix)), records_(std::move(records)), raw_(raw) {}

  void SeekToFirst() override { Seek(std::string_view()); }
  void SeekToLast() override {
    records_->SeekBack(end_);
    SkipBackward();
  }
  void Seek(std::string_view name) override {
    records_->Seek(state_->prefix + std::string(name));
    SkipForward();
  }
  void SeekBack(std::string_view name) override {
    records_->SeekBack(state_->prefix + std::string(name));
    SkipBackward();
  }
  void Next() override {
    records_->Next();
    SkipForward();
  }
  void Previous() override {
    records_->Previous();
    SkipBackward();
  }
  bool Valid() const override { return valid_; }
  std::string_view name() const override { return records_->key().substr(state_->prefix.size()); }
  std::string_view value() const override { return records_->record().value; }
  bool removed() const override { return !Live(); }
  absl::Status status() const override { return records_->status(); }

 private:
  // The tables hold other objects too.
  bool Inside() const {
    return records_->Valid() && records_->key().substr(0, state_->prefix.size()) == state_->prefix;
  }
  bool Live() const {
    return !records_->record().deleted && state_->Counts(name(), records_->record());
  }
  void SkipForward() {
    while ((valid_ = Inside()) && !raw_ && !Live()) records_->Next();
  }
  void SkipBackward() {
    while ((valid_ = Inside()) && !raw_ && !Live()) records_->Previous();
  }

  const SnapshotState* const state_;
  const std::string end_;
  const std::unique_ptr<RecordCursor> records_;
  const bool raw_;
  bool valid_ = false;
};

std::optional<StorageEngine::Change> ChangeOf(const SnapshotState& state, std::string_view name,
                                              const RecordView& record, EntryId since) {
  if (!state.Counts(name, record)) return std::nullopt;
  if (since > EntryId() && record.entry <= since) return std::nullopt;
  if (!record.deleted) return StorageEngine::Change{std::string(name), std::string(record.value)};
  if (since == EntryId()) return std::nullopt;  // an image has only what is there
  return StorageEngine::Change{std::string(name), std::nullopt};
}

}  // namespace

bool SnapshotState::Counts(std::string_view name, const RecordView& record) const {
  if (record.seq < cleared) return false;
  return ranges == nullptr ||
         std::none_of(ranges->begin(), ranges->end(),
                      [&](const RangeDelete& range) { return range.Covers(name, record.seq); });
}

bool Snapshot::Take(std::string_view key, const RecordView& record, std::string* value) const {
  if (record.deleted || !state_.Counts(key.substr(state_.prefix.size()), record)) return false;
  value->assign(record.value);
  return true;
}

absl::StatusOr<bool> Snapshot::Get(std::string_view name, std::string* value) const {
  const std::string key = state_.prefix + std::string(name);
  RecordView record;
  for (const auto& memtable : state_.memtables) {
    if (memtable->Get(Family::kElements, key, state_.upto, record)) {
      return Take(key, record, value);
    }
  }
  return GetFromTables(key, value);
}

// From the newest level to the oldest: the first record found is the newest.
absl::StatusOr<bool> Snapshot::GetFromTables(std::string_view key, std::string* value) const {
  bool found = false;
  for (uint32_t i = 0; i < kLevels; ++i) {
    const Version::Level& level = state_.version->level(Family::kElements, i);
    auto it = level.begin();
    if (i > 0) {
      it = std::lower_bound(level.begin(), level.end(), key,
                            [](const TablePtr& table, std::string_view sought) {
                              return table->info().largest < sought;
                            });
    }
    for (; it != level.end(); ++it) {
      if ((*it)->info().MayHold(key) && state_.MayCount(**it)) {
        ASSIGN_OR_RETURN(const bool settled, GetFromTable(**it, key, &found, value));
        if (settled) return found;
      }
      if (i > 0) break;
    }
  }
  return false;
}

absl::StatusOr<bool> Snapshot::GetFromTable(const SSTable& table, std::string_view key, bool* found,
                                            std::string* value) const {
  ASSIGN_OR_RETURN(const std::shared_ptr<TableReader> reader, state_.cache->Open(table));
  if (!reader->MayContain(key)) return false;
  const size_t i = reader->FindBlock(key);
  if (i == reader->blocks()) return false;
  ASSIGN_OR_RETURN(const std::shared_ptr<const Block> block, state_.cache->ReadBlock(*reader, i));
  BlockCursor cursor(block.get());
  cursor.Seek(key);
  RecordView record;
  const bool here = cursor.Valid() && cursor.key() == key;
  if (cursor.malformed() || (here && !DecodeRecord(cursor.value(), record))) {
    return reader->Damage(i, "malformed block");
  }
  if (here) *found = Take(key, record, value);
  return here;
}

std::unique_ptr<RecordCursor> Snapshot::NewRecordCursor(EntryId changed_after) const {
  std::vector<std::unique_ptr<RecordCursor>> children;
  for (const auto& memtable : state_.memtables) {
    children.push_back(memtable->NewCursor(Family::kElements, state_.upto));
  }
  const auto add = [&](std::vector<TablePtr> tables) {
    const auto ignore = [](const TableInfo&, const KeyInterval&) {};
    children.push_back(
        state_.skips_damage
            ? std::make_unique<TableCursor>(state_.cache, std::move(tables), OnGap(ignore))
            : std::make_unique<TableCursor>(state_.cache, std::move(tables), state_.prefix,
                                            changed_after));
  };
  const std::string end = PrefixEnd(state_.prefix);
  for (uint32_t i = 0; i < kLevels; ++i) {
    std::vector<TablePtr> tables =
        state_.version->Overlapping(Family::kElements, i, state_.prefix, end);
    std::erase_if(tables, [this](const TablePtr& table) { return !state_.MayCount(*table); });
    if (i == 0) {
      for (TablePtr& table : tables) add({std::move(table)});
    } else if (!tables.empty()) {
      add(std::move(tables));
    }
  }
  if (children.size() == 1) return std::move(children.front());
  return std::make_unique<MergingCursor>(std::move(children));
}

std::unique_ptr<ElementCursor> Snapshot::NewCursor() const {
  return std::make_unique<ObjectCursor>(&state_, NewRecordCursor(), /*raw=*/false);
}

std::unique_ptr<ElementCursor> Snapshot::NewRawCursor() const {
  return std::make_unique<ObjectCursor>(&state_, NewRecordCursor(), /*raw=*/true);
}

absl::StatusOr<StorageEngine::Changes> ReadChanges(const Snapshot& snapshot, EntryId since,
                                                   std::string_view after, size_t bytes_max) {
  StorageEngine::Changes piece;
  const std::string& prefix = snapshot.state().prefix;
  const std::unique_ptr<RecordCursor> records = snapshot.NewRecordCursor(since);
  std::string from = prefix + std::string(after);
  if (!after.empty()) from.push_back('\0');  // the first name behind it
  size_t bytes = 0;
  for (records->Seek(from); records->Valid(); records->Next()) {
    const std::string_view key = records->key();
    if (key.substr(0, prefix.size()) != prefix) break;
    const std::string_view name = key.substr(prefix.size());
    std::optional<StorageEngine::Change> change =
        ChangeOf(snapshot.state(), name, records->record(), since);
    if (!change.has_value()) continue;
    if (bytes >= bytes_max && !piece.changes.empty()) return piece;
    bytes += name.size() + change->value.value_or(std::string()).size();
    piece.changes.push_back(*std::move(change));
  }
  RETURN_IF_ERROR(records->status());
  piece.finished = true;
  return piece;
}

}  // namespace paxosstore::storage::lsm
