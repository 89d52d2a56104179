#include "storage/main_delta/main_delta_engine.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "storage/main_delta/changes.h"

namespace paxosstore::storage::main_delta {

MainDeltaEngine::~MainDeltaEngine() = default;

// --- Changing ---

const ObjectTable& MainDeltaEngine::Existing(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  CHECK(table != nullptr);
  CHECK(table->applied > EntryId() || !table->progress.empty());
  return *table;
}

EntryId MainDeltaEngine::Applied(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  return table == nullptr ? EntryId() : table->applied;
}

absl::Status MainDeltaEngine::Apply(std::string_view object, EntryId entry,
                                    const ElementBatch& batch) {
  RETURN_IF_ERROR(log_.error());
  CHECK_GT(entry, Applied(object));
  ObjectTable& table = tables_.FindOrAdd(object);
  if (HidesChanges(table.applied, entry, batch)) {
    table.known_since = entry;
    table.history.Reset(entry);
  }
  LogRecord record;
  record.kind = LogRecord::Kind::kApply;
  record.entry = entry;
  Change(table, std::move(record), batch);
  return absl::OkStatus();
}

absl::Status MainDeltaEngine::Import(std::string_view object, const ElementBatch& piece,
                                     std::string_view progress) {
  RETURN_IF_ERROR(log_.error());
  CHECK_EQ(Applied(object), EntryId());
  CHECK(!progress.empty());
  LogRecord record;
  record.kind = LogRecord::Kind::kImport;
  record.progress = progress;
  Change(tables_.FindOrAdd(object), std::move(record), piece);
  return absl::OkStatus();
}

// Takes the batch into the log and into the delta. `table` may be gone afterwards: the merging that
// is done on this occasion may find it damaged.
void MainDeltaEngine::Change(ObjectTable& table, LogRecord record, const ElementBatch& batch) {
  record.object = table.name;
  record.before = table.head;
  record.batch = Encode(batch);
  table.applied = record.entry;
  table.progress = record.progress;
  table.head = log_.Append(record);
  ObjectTable::Layer& layer = table.Writable();
  CHECK_EQ(layer.delta.use_count(), 1);  // a snapshot does not change
  layer.delta->Apply(record.entry, batch);
  if (layer.log_file == 0) layer.log_file = table.head.file;
  tables_.Reweigh(table);
  table.CheckInvariants();
  const uint64_t bytes = BytesOf(batch);
  counted_.applied_bytes += bytes;
  const auto is_range = [](const ElementOp& op) {
    return op.kind == ElementOp::Kind::kDeleteRange;
  };
  merger_.QueueIfDue(table, /*new_ranges=*/std::ranges::any_of(batch.ops, is_range));
  if (started_) merger_.Assist(bytes);
}

absl::Status MainDeltaEngine::Drop(std::string_view object) {
  RETURN_IF_ERROR(log_.error());
  ObjectTable* table = tables_.Find(object);
  if (table == nullptr) return absl::OkStatus();
  LogRecord record;
  record.kind = LogRecord::Kind::kDrop;
  record.object = table->name;
  const Lsn dropped = log_.Append(record);
  merger_.Abandon(*table);
  tables_.SetMain(*table, nullptr, [&](const RunPlace& run) { mains_.Release(run, dropped); });
  tables_.Remove(*table);
  return absl::OkStatus();
}

// A damaged object is of no use to anybody: the host fetches it again.
void MainDeltaEngine::DropDamaged(uint64_t number) {
  const ObjectTable* table = tables_.FindNumber(number);
  if (table == nullptr) return;
  ++counted_.damaged_objects;
  Drop(table->name).IgnoreError();  // that of a latched log, which everybody hears of
}

// --- Working ---

void MainDeltaEngine::SetShortOfRoom(bool is_short) {
  mains_.SetShortOfRoom(is_short);
  merger_.SetShortOfRoom(is_short);
  if (is_short) {
    for (const auto& [name, table] : tables_.all()) merger_.QueueIfDue(*table);
  }
  WorkSoon();
}

void MainDeltaEngine::WorkSoon() {
  if (work_posted_ || !started_ || !log_.error().ok()) return;
  work_posted_ = true;
  executor_->Post(alive_.Guard([this] {
    work_posted_ = false;
    Work();
  }));
}

void MainDeltaEngine::Work() {
  if (!log_.error().ok()) return;
  bool more = merger_.Step(options_.step_bytes);
  if (!more && !merger_.awaiting_room()) {
    more = reclaimer_.ReclaimMemory() || reclaimer_.ReclaimMainFile();
  }
  if (reclaimer_.ReclaimLog()) more = true;
  merger_.Sync();
  mains_.Collect(log_.durable());
  CheckInvariants();
  if (more) WorkSoon();
}

// --- Reading ---

absl::StatusOr<bool> MainDeltaEngine::Get(std::string_view object, std::string_view name,
                                          std::string* value) const {
  const ObjectTable& table = Existing(object);
  return TableView(table.main, table.Layers()).Get(name, value);
}

std::unique_ptr<ElementView> MainDeltaEngine::Snapshot(std::string_view object) const {
  const ObjectTable& table = Existing(object);
  return std::make_unique<TableView>(table.main, table.Layers(), options_.keep_damaged);
}

// --- Copying ---

absl::StatusOr<StorageEngine::Changes> MainDeltaEngine::ReadChanges(std::string_view object,
                                                                    EntryId since,
                                                                    std::string_view after,
                                                                    size_t bytes_max) const {
  const ObjectTable& table = Existing(object);
  const TableView view(table.main, table.Layers());
  if (since != EntryId() && since < table.history.since()) {
    return absl::FailedPreconditionError(absl::StrCat("deletions are known since entry ",
                                                      table.history.since().value(), ", not since ",
                                                      since.value()));
  }
  ASSIGN_OR_RETURN(Changes changes, since == EntryId() ? ReadImage(view, after, bytes_max)
                                                       : ReadChangesSince(view, table.history,
                                                                          since, after, bytes_max));
  changes.version = table.applied;
  return changes;
}

EntryId MainDeltaEngine::ChangesKnownSince(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  return table == nullptr ? EntryId() : table->history.since();
}

std::string MainDeltaEngine::ImportProgress(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  return table == nullptr ? std::string() : table->progress;
}

// --- All objects ---

void MainDeltaEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  // The empty name comes before all, so "behind it" leaves only an object of that name out.
  const Tables::ByName& all = tables_.all();
  auto at = after.empty() ? all.begin() : all.upper_bound(after);
  for (; limit > 0 && at != all.end(); ++at, --limit) visit(at->first, at->second->applied);
}

EngineStats MainDeltaEngine::stats() const {
  EngineStats stats = counted_;
  stats.objects = tables_.all().size();
  stats.elements = tables_.main_elements();
  for (const auto& [name, table] : tables_.all()) {
    for (const ObjectTable::Layer& layer : table->layers)
      stats.elements += layer.delta->points().size();
  }
  stats.file_bytes = log_.file_bytes() + mains_.file_bytes();
  stats.live_bytes = mains_.live_bytes() + tables_.delta_bytes();
  stats.unflushed_bytes = log_.unflushed_bytes();
  stats.written_bytes = log_.written_bytes() + mains_.written_bytes();
  stats.read_bytes += mains_.read_bytes();
  stats.merges = merger_.merges();
  return stats;
}

uint64_t MainDeltaEngine::DeltaBytes(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  return table == nullptr ? 0 : table->delta_bytes();
}

uint64_t MainDeltaEngine::MainBytes(std::string_view object) const {
  const ObjectTable* table = tables_.Find(object);
  return table == nullptr ? 0 : table->main_bytes();
}

}  // namespace paxosstore::storage::main_delta
