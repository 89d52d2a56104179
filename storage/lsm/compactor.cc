#include "storage/lsm/compactor.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/lsm/merging_cursor.h"
#include "storage/lsm/purge.h"
#include "storage/lsm/table_cursor.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr uint64_t kFull = 1000;
constexpr uint64_t kGarbageWhenShort = 10;  // in percent
constexpr uint64_t kGrowth = 10;            // of a level's size over that of the one above

// The tables of `level` that overlap any of `tables`, from the smallest key to the largest.
std::vector<TablePtr> Below(const Version& version, Family family, uint32_t level,
                            const std::vector<TablePtr>& tables) {
  std::string smallest = tables.front()->info().smallest;
  std::string largest = tables.front()->info().largest;
  for (const TablePtr& table : tables) {
    smallest = std::min(smallest, table->info().smallest);
    largest = std::max(largest, table->info().largest);
  }
  largest.push_back('\0');  // the end is not included
  return version.Overlapping(family, level, smallest, largest);
}

constexpr auto kRangesLookedAt =
    THRESHOLD(kLsmRangeObjects, size_t{64});  // objects with range deletions, in one turn
constexpr auto kDeadObjectsMax =
    THRESHOLD(kLsmDeadObjects, size_t{16});  // objects between a table's ends that are looked at

}  // namespace

bool MayFreeRoom(const Version& version, uint64_t newer_records) {
  return newer_records * 100 > version.lowest_records() * kGarbageWhenShort;
}

uint64_t CompactionPicker::Fullness(const Version& version, Family family, uint32_t level) const {
  if (level == 0) {
    const uint64_t tables = version.level(family, 0).size();
    if (tables > 0 && BUGGIFY(kLsmCompactAtOnce)) return kFull;
    return tables * kFull / std::max(options_.level0_tables, 1u);
  }
  uint64_t full = std::max<uint64_t>(options_.level1_bytes, 1);
  for (uint32_t i = 1; i < level; ++i) full *= kGrowth;
  return version.LevelBytes(family, level) * kFull / full;
}

std::optional<Compaction> CompactionPicker::Pick(const Version& version) {
  uint64_t fullest = kFull - 1;
  Family family = Family::kMeta;
  uint32_t level = 0;
  for (const Family candidate : {Family::kMeta, Family::kElements}) {
    for (uint32_t i = 0; i + 1 < kLevels; ++i) {  // the last one has no limit
      const uint64_t fullness = Fullness(version, candidate, i);
      if (fullness <= fullest) continue;
      fullest = fullness;
      family = candidate;
      level = i;
    }
  }
  if (fullest < kFull) return std::nullopt;
  return level == 0 ? FromLevel0(version, family) : FromLevel(version, family, level);
}

Compaction CompactionPicker::FromLevel0(const Version& version, Family family) const {
  Compaction picked;
  picked.family = family;
  picked.output_level = 1;
  picked.upper = version.level(family, 0);
  picked.lower = Below(version, family, 1, picked.upper);
  return picked;
}

Compaction CompactionPicker::FromLevel(const Version& version, Family family, uint32_t level) {
  const Version::Level& tables = version.level(family, level);
  CHECK(!tables.empty());
  std::string& last = last_[static_cast<size_t>(family)][level];
  auto it = std::find_if(tables.begin(), tables.end(),
                         [&](const TablePtr& table) { return table->info().largest > last; });
  if (it == tables.end()) it = tables.begin();
  last = (*it)->info().largest;
  Compaction picked;
  picked.family = family;
  picked.output_level = level + 1;
  picked.upper = {*it};
  picked.lower = Below(version, family, level + 1, picked.upper);
  return picked;
}

std::optional<Compaction> CompactionPicker::PickForRoom(const Version& version) {
  uint64_t newer = 0;
  uint32_t from = version.lowest();
  for (uint32_t level = version.lowest(); level-- > 0;) {
    const uint64_t records = version.LevelRecords(Family::kElements, level);
    newer += records;
    if (records > 0) from = level;
  }
  if (!MayFreeRoom(version, newer)) return std::nullopt;
  return from == 0 ? FromLevel0(version, Family::kElements)
                   : FromLevel(version, Family::kElements, from);
}

std::optional<Compaction> CompactionPicker::PickStale(
    const Version& version, Family family, absl::FunctionRef<bool(const TableInfo&)> stale) const {
  // Level 0 comes last: its merge needs the most room.
  for (uint32_t level = kLevels; level-- > 0;) {
    for (const TablePtr& table : version.level(family, level)) {
      if (!stale(table->info())) continue;
      if (level == 0) return FromLevel0(version, family);
      Compaction picked;
      picked.family = family;
      picked.output_level = level;
      picked.lower = {table};
      return picked;
    }
  }
  return std::nullopt;
}

void Compactor::StartSoon() {
  if (starting_ || running_) return;
  starting_ = true;
  core_->executor->Post(alive_.Guard([this] {
    starting_ = false;
    Start();
  }));
}

void Compactor::Start() {
  core_->RemoveReleased();
  if (!core_->started || running_ || !core_->error.ok()) return;
  if (!core_->unread.empty()) {
    // A meta record says that an object exists. If a read error hid one when the engine was opened,
    // the object was dropped, but the next opening may read the record again. So compaction deletes
    // such records before the elements, or the object would reappear without its elements.
    std::optional<Compaction> first = picker_.PickStale(
        *core_->version, Family::kMeta,
        [this](const TableInfo& table) { return core_->unread.contains(table.number); });
    if (first.has_value()) return Begin(*std::move(first));
    core_->unread.clear();
  }
  RemoveIdleRanges();
  if (RemoveDeadTables()) return;
  std::optional<Compaction> picked = picker_.Pick(*core_->version);
  if (!picked.has_value() && core_->short_of_room) picked = picker_.PickForRoom(*core_->version);
  if (!picked.has_value()) {
    picked = picker_.PickStale(*core_->version, Family::kElements, [this](const TableInfo& table) {
      return HasStaleRanges(table) || HasEmptied(table);
    });
  }
  if (picked.has_value()) return Begin(*std::move(picked));
  absl::erase_if(core_->emptied, [this](const auto& one) { return one.second <= core_->flushed; });
}

// --- What needs no merge ---

// All objects between its ends were dropped, or cleared after its last batch.
bool Compactor::Dead(const TableInfo& table) const {
  const std::optional<std::string> from = ObjectOfKey(table.smallest);
  const std::optional<std::string> to = ObjectOfKey(table.largest);
  if (!from.has_value() || !to.has_value()) return false;
  size_t seen = 0;
  auto it = core_->objects.all().lower_bound(*from);
  for (; it != core_->objects.all().end() && it->first <= *to; ++it) {
    const BatchSeq cleared = it->second.meta.cleared;
    if (cleared <= table.last || cleared > core_->flushed) return false;
    if (++seen > kDeadObjectsMax) return false;
  }
  return true;
}

bool Compactor::RemoveDeadTables() {
  if (!std::exchange(core_->cleared_since, false)) return false;
  edit_ = core_->NewEdit();
  core_->version->ForEach([this](uint32_t, const TablePtr& table) {
    const bool elements = table->info().family == Family::kElements;
    if (elements && Dead(table->info())) edit_.removed.push_back(table->info().number);
  });
  if (edit_.removed.empty()) return false;
  DECISION(kWholeNode, "drops the tables {}, whose objects were all cleared", edit_.removed);
  running_ = true;
  WriteEdit(absl::OkStatus());
  return true;
}

// What range deletions up to this batch cover is in no table any more.
BatchSeq Compactor::PurgedUpto(std::string_view object) const {
  BatchSeq upto = core_->flushed;
  if (PLANTED_BUG(kLsmRangeTakenBackEarly)) return upto;
  const std::string prefix = ObjectPrefix(object);
  const std::string end = PrefixEnd(prefix);
  for (uint32_t level = 0; level < kLevels; ++level) {
    for (const TablePtr& table :
         core_->version->Overlapping(Family::kElements, level, prefix, end)) {
      upto = std::min(upto, table->info().purged);
    }
  }
  return upto;
}

void Compactor::RemoveIdleRanges() {
  const auto& names = core_->objects.with_ranges();
  std::vector<std::string> objects;
  auto it = names.lower_bound(ranges_from_);
  for (; it != names.end() && objects.size() < kRangesLookedAt; ++it) objects.push_back(*it);
  ranges_from_ = objects.size() == kRangesLookedAt ? objects.back() + '\0' : std::string();
  for (const std::string& object : objects) {
    const DirectoryEntry* state = core_->objects.FindEvenDropped(object);
    const BatchSeq upto = PurgedUpto(object);
    if (state->ranges->front().seq <= upto) {
      DECISION(object, "drops its range deletions up to batch {}; batch {} is flushed", upto,
               core_->flushed);
      writer_->RemoveRanges(object, upto);
    }
  }
}

bool Compactor::HasStaleRanges(const TableInfo& table) const {
  const auto& names =
      core_->short_of_room ? core_->objects.with_ranges() : core_->objects.with_many_ranges();
  if (names.empty()) return false;
  const std::optional<std::string> to = ObjectOfKey(table.largest);
  auto it = names.lower_bound(ObjectOfKey(table.smallest).value_or(std::string()));
  for (; it != names.end() && (!to.has_value() || *it <= *to); ++it) {
    // The newest may be of a moment ago; it is not what the list has grown long by.
    const BatchSeq oldest = core_->objects.FindEvenDropped(*it)->ranges->front().seq;
    if (oldest > table.purged && oldest <= core_->flushed) return true;
  }
  return false;
}

bool Compactor::HasEmptied(const TableInfo& table) const {
  const auto& emptied = core_->emptied;
  if (emptied.empty()) return false;
  const std::optional<std::string> to = ObjectOfKey(table.largest);
  auto it = emptied.lower_bound(ObjectOfKey(table.smallest).value_or(std::string()));
  for (; it != emptied.end() && (!to.has_value() || it->first <= *to); ++it) {
    if (it->second > table.purged && it->second <= core_->flushed) return true;
  }
  return false;
}

// --- A merge ---

void Compactor::Begin(Compaction compaction) {
  running_ = true;
  lost_.clear();
  compaction_ = std::move(compaction);
  DECISION(kWholeNode, "compacts {} and {} tables into level {}", compaction_.upper.size(),
           compaction_.lower.size(), compaction_.output_level);
  const Family family = compaction_.family;
  auto purge = std::make_shared<Purge>(
      Purge::ForCompaction(core_, core_->version, compaction_.output_level));
  job_ = std::make_unique<MergeJob>(
      core_, family, Inputs(),
      [family, purge](std::string_view key, const RecordView& record) {
        return purge->Keeps(family, key, record);
      },
      core_->options.table_bytes, core_->flushed);
  StepLater();
}

std::unique_ptr<RecordCursor> Compactor::Inputs() {
  const auto on_gap = [this](const TableInfo& table, const KeyInterval& interval) {
    lost_.push_back({table, interval});
  };
  std::vector<std::unique_ptr<RecordCursor>> newest_first;
  for (const TablePtr& table : compaction_.upper) {
    newest_first.push_back(std::make_unique<TableCursor>(
        &core_->cache, std::vector<TablePtr>{table}, storage::lsm::OnGap(on_gap)));
  }
  if (!compaction_.lower.empty()) {
    newest_first.push_back(std::make_unique<TableCursor>(&core_->cache, compaction_.lower,
                                                         storage::lsm::OnGap(on_gap)));
  }
  return std::make_unique<MergingCursor>(std::move(newest_first));
}

void Compactor::StepLater() {
  core_->executor->Post(alive_.Guard([this] {
    if (job_ == nullptr) return;
    Step(core_->options.step_bytes);
    if (job_ != nullptr) StepLater();
  }));
}

void Compactor::Help(uint64_t bytes) {
  if (job_ != nullptr && core_->error.ok()) Step(bytes);
}

void Compactor::Step(uint64_t bytes) {
  const absl::StatusOr<bool> done = job_->Step(bytes);
  if (!done.ok()) {
    DECISION(kWholeNode, "will retry the compaction: {}", done.status());
    return Retry();
  }
  if (!*done) return;
  std::vector<NewTable> tables = job_->TakeTables();
  job_ = nullptr;
  sync_ = std::make_unique<TableSync>(
      core_, std::move(tables),
      alive_.Guard([this](const absl::Status& synced) { OnSynced(synced); }));
}

void Compactor::Retry() {
  job_ = nullptr;
  compaction_ = Compaction();
  core_->RemoveReleased();  // what it has written may be what fills the disk
  core_->executor->After(core_->options.retry_after, alive_.Guard([this] {
    running_ = false;
    Start();
  }));
}

void Compactor::OnSynced(const absl::Status& synced) {
  if (!synced.ok()) return core_->Fail(synced);
  edit_ = core_->NewEdit();
  for (const NewTable& table : sync_->tables()) {
    edit_.added.push_back({compaction_.output_level, table.info});
  }
  sync_ = nullptr;
  for (const auto* inputs : {&compaction_.upper, &compaction_.lower}) {
    for (const TablePtr& table : *inputs) {
      edit_.removed.push_back(table->info().number);
      if (PLANTED_BUG(kLsmInputsRemovedEarly)) {
        static_cast<void>(core_->disk->Remove(TableName(table->info().number)));
      }
    }
  }
  DECISION(kWholeNode, "has synced a compaction of the tables {}, with {} unreadable ranges",
           edit_.removed, lost_.size());
  if (lost_.empty()) return WriteEdit(absl::OkStatus());
  const absl::Status borne = BearLosses();
  if (!borne.ok()) return core_->Fail(borne);
  if (PLANTED_BUG(kLsmDamageForgotten)) return WriteEdit(absl::OkStatus());
  flusher_->Flush(alive_.Guard([this](const absl::Status& flushed) { WriteEdit(flushed); }));
}

// Not as soon as damage is met: that may be inside a call of the host's, which goes on to read the
// object that it has just changed.
absl::Status Compactor::BearLosses() {
  for (const Loss& loss : std::exchange(lost_, {})) {
    if (loss.table.family == Family::kMeta) {
      RETURN_IF_ERROR(WriteMetaAgain(core_, writer_, loss));
    } else {
      GiveUp(core_, writer_, loss);
    }
  }
  return absl::OkStatus();
}

void Compactor::WriteEdit(const absl::Status& flushed) {
  if (!flushed.ok()) return;  // latched
  DECISION(kWholeNode, "replaces the tables {} with {} new ones; batch {} of {} is flushed",
           edit_.removed, edit_.added.size(), core_->flushed, core_->last);
  edit_.next_file = core_->next_file;
  core_->manifest.Append(std::exchange(edit_, VersionEdit()),
                         alive_.Guard([this](const absl::Status& edited) { Install(edited); }));
}

void Compactor::Install(const absl::Status& edited) {
  if (!edited.ok()) return core_->Fail(edited);
  if (PLANTED_BUG(kLsmFilesRemovedUnderViews)) {
    for (const auto* inputs : {&compaction_.upper, &compaction_.lower}) {
      for (const TablePtr& table : *inputs) core_->released.push_back(table->info().number);
    }
  }
  if (compaction_.output_level > 0) ++core_->counted.merges;  // else dead tables went
  compaction_ = Compaction();
  core_->InstallVersion();
  DECISION(kWholeNode, "installs a compaction, and removes the files of the tables {}",
           core_->released);
  core_->RemoveReleased();
  running_ = false;
  StartSoon();
}

}  // namespace paxosstore::storage::lsm
