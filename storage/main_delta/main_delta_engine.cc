#include "storage/main_delta/main_delta_engine.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/damaged_object.h"
#include "storage/main_delta/changes.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr auto kReportedAtOnce = THRESHOLD(kDeltaOpenedObjects, size_t{1000});

// A batch in the forms that the delta and the log need. Neither depends on the object's state.
struct StagedLayer : StagedBatch {
  DeltaLayer delta;
  std::string encoded;
};

}  // namespace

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

void MainDeltaEngine::Stage(const std::string& /*object*/, EntryId entry, ElementBatch& batch) {
  const auto staged = std::make_shared<StagedLayer>();
  staged->delta.Apply(entry, {batch.clear, {}});
  for (const ElementOp& op : batch.ops) {
    staged->delta.ApplyOp(entry, op);
    Spend(kElementWriteCost + kByteCost * (std::ssize(op.name) + std::ssize(op.value)));
    if (!KeepWorking()) return;
  }
  staged->encoded = Encode(batch);
  batch.staged = staged;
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
  auto* const staged = dynamic_cast<StagedLayer*>(batch.staged.get());
  record.batch = staged != nullptr ? std::move(staged->encoded) : Encode(batch);
  table.applied = record.entry;
  table.progress = record.progress;
  table.head = log_.Append(record);
  ObjectTable::Layer& layer =
      staged != nullptr ? table.AddLayer(std::move(staged->delta)) : table.Writable();
  CHECK_EQ(layer.delta.use_count(), 1);  // a snapshot does not change
  if (staged == nullptr) layer.delta->Apply(record.entry, batch);
  if (layer.log_file == 0) layer.log_file = table.head.file;
  tables_.Reweigh(table);
  table.CheckInvariants();
  const uint64_t bytes = BytesOf(batch);
  counted_.applied_bytes += bytes;
  const auto is_range = [](const ElementOp& op) {
    return op.kind == ElementOp::Kind::kDeleteRange;
  };
  // A clear is a range over all names. It frees only the values of its own layer at once.
  const bool hides_layers = batch.clear && table.layers.size() > 1;
  merger_.QueueIfDue(table,
                     /*new_ranges=*/hides_layers || std::ranges::any_of(batch.ops, is_range));
  // The merger has had its turns between the slices of a staged batch.
  if (started_ && staged == nullptr) merger_.Assist(bytes);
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
  if (!is_short) log_.OnRoom();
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

// The following functions open the engine and handle the events of its log.

absl::StatusOr<std::unique_ptr<MainDeltaEngine>> MainDeltaEngine::Open(Disk* disk,
                                                                       Executor* executor,
                                                                       MainDeltaOptions options,
                                                                       EngineHooks hooks) {
  ASSIGN_OR_RETURN(RecoveredLog recovered, RecoverLog(disk, options));
  auto tables = std::move(recovered.tables);
  const bool has_log = !recovered.log.segments->table().empty();
  std::unique_ptr<MainDeltaEngine> engine(
      new MainDeltaEngine(disk, executor, options, std::move(hooks), std::move(recovered)));
  RETURN_IF_ERROR(engine->mains_.Recover(has_log));
  for (auto& [name, table] : tables) engine->Adopt(name, table);
  return engine;
}

MainDeltaEngine::MainDeltaEngine(Disk* disk, Executor* executor, const MainDeltaOptions& options,
                                 EngineHooks hooks, RecoveredLog recovered)
    : executor_(executor),
      options_(options),
      hooks_(std::move(hooks)),
      mains_(disk, options),
      log_(executor, options, LogEvents(), std::move(recovered.log)),
      merger_(executor, options, &tables_, &mains_, &log_, MergerEvents()),
      reclaimer_(options, &tables_, &mains_, &log_, &merger_) {
  counted_.read_bytes = recovered.read_bytes;
}

// It is dropped in an event of its own: we may be inside Apply, of this object or another, and the
// caller goes on to read what it has found to be there.
Merger::Events MainDeltaEngine::MergerEvents() {
  Merger::Events events;
  events.work = [this] { WorkSoon(); };
  events.damaged = [this](ObjectTable& table) {
    table.damaged = true;
    executor_->Post(alive_.Guard([this, number = table.number] { DropDamaged(number); }));
  };
  return events;
}

void MainDeltaEngine::Adopt(const std::string& name, RecoveredTable& recovered) {
  if (options_.keep_damaged) {
    const auto is_lost = [this](const RunPlace& place) { return mains_.Find(place) == nullptr; };
    if (std::erase_if(recovered.runs, is_lost) > 0 || recovered.rootless)
      MarkAsDamaged(&recovered.applied, &recovered.progress);
    recovered.rootless = false;
  }
  ObjectTable built;
  if (recovered.rootless || !Build(recovered, built)) {
    ++counted_.damaged_objects;
    damaged_.push_back(name);
    return;
  }
  ObjectTable& table = tables_.FindOrAdd(name);
  built.name = table.name;
  built.number = table.number;
  MainPartPtr main = std::exchange(built.main, nullptr);
  table = std::move(built);
  tables_.SetMain(table, std::move(main), [](const RunPlace&) {});
  tables_.Reweigh(table);
  if (table.main == nullptr) return;
  for (const auto& run : table.main->runs) mains_.Hold(run->place());
}

// False if something that it rests on is missing.
bool MainDeltaEngine::Build(RecoveredTable& recovered, ObjectTable& table) {
  table.applied = recovered.applied;
  table.progress = recovered.progress;
  if (table.applied == EntryId() && table.progress.empty()) return false;
  table.head = recovered.head;
  table.known_since = recovered.known_since;
  table.history.Reset(recovered.known_since);
  table.base_file = recovered.base_file;
  std::vector<std::shared_ptr<const Run>> runs;
  for (const RunPlace& place : recovered.runs) {
    runs.push_back(mains_.Find(place));
    if (runs.back() == nullptr) return false;
  }
  if (!runs.empty()) table.main = std::make_shared<MainPart>(std::move(runs));
  for (const RecoveredTable::Unmerged& change : recovered.unmerged) {
    const absl::StatusOr<ElementBatch> batch = DecodeElementBatch(change.batch);
    if (!batch.ok()) return false;
    ObjectTable::Layer& layer = table.Writable();
    layer.delta->Apply(change.entry, *batch);
    if (layer.log_file == 0) layer.log_file = change.lsn.file;
  }
  return true;
}

void MainDeltaEngine::Start() {
  log_.Start([this] { OnStarted(); });
}

void MainDeltaEngine::OnStarted() {
  started_ = true;
  for (const std::string& name : damaged_) {
    if (tables_.Find(name) != nullptr) continue;  // it has begun anew
    LogRecord record;
    record.kind = LogRecord::Kind::kDrop;
    record.object = name;
    log_.Append(record);
  }
  damaged_.clear();
  for (const auto& [name, table] : tables_.all()) merger_.QueueIfDue(*table);
  mains_.Collect(log_.durable());
  WorkSoon();
  executor_->Post(alive_.Guard([this] { ReportRecovered({}); }));
}

// The host may have forgotten what it was told before the restart: it hears of every object. Of
// what has changed meanwhile it hears when that is durable.
void MainDeltaEngine::ReportRecovered(const std::string& from) {
  std::vector<std::pair<std::string, EntryId>> found;
  auto at = tables_.all().lower_bound(from);
  for (; at != tables_.all().end() && found.size() < kReportedAtOnce; ++at) {
    const bool durable = at->second->head <= log_.durable();
    found.emplace_back(at->first, durable ? at->second->applied : EntryId());
  }
  const std::weak_ptr<char> watch = alive_.Watch();
  for (const auto& [name, entry] : found) {
    if (!log_.error().ok()) return;
    TellDurable(name, entry);
    if (watch.expired()) return;  // the host has destroyed the engine
  }
  if (found.size() < kReportedAtOnce) return;
  executor_->Post(
      alive_.Guard([this, next = found.back().first + '\0'] { ReportRecovered(next); }));
}

// --- The log ---

DeltaLog::Events MainDeltaEngine::LogEvents() {
  DeltaLog::Events events;
  events.oldest_needed = [this] {
    const Tables::ByFile& needed = tables_.by_log_file();
    return needed.empty() ? UINT64_MAX : needed.begin()->first.first;
  };
  events.file_freed = [this] { WorkSoon(); };
  if (hooks_.barrier) {
    events.writer.barrier = [this](Done ready) { hooks_.barrier(std::move(ready)); };
  }
  events.writer.durable = [this](const engine_log::Group& group) { OnGroupDurable(group); };
  events.writer.failed = [this](const absl::Status& error) {
    if (hooks_.on_failure) hooks_.on_failure(error);
  };
  return events;
}

void MainDeltaEngine::OnGroupDurable(const engine_log::Group& group) {
  mains_.Collect(log_.durable());
  CheckInvariants();
  WorkSoon();
  const std::weak_ptr<char> watch = alive_.Watch();
  for (const auto& [name, entry] : group.newest) {
    TellDurable(name, entry);
    if (watch.expired()) return;
  }
}

void MainDeltaEngine::TellDurable(const std::string& object, EntryId entry) {
  if (hooks_.on_durable && entry != EntryId()) hooks_.on_durable(object, entry);
}

void MainDeltaEngine::Flush(Done durable) { log_.Flush(std::move(durable)); }

}  // namespace paxosstore::storage::main_delta
