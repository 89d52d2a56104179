// MainDeltaEngine: opening, and what the log asks and tells.
#include <utility>

#include "core/base/buggify.h"
#include "core/base/status_macros.h"
#include "storage/damaged_object.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr size_t kReportedAtOnce = 1000;

}  // namespace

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
  const size_t objects_max = BUGGIFY(kEngineTinyStep) ? 1 : kReportedAtOnce;
  for (; at != tables_.all().end() && found.size() < objects_max; ++at) {
    const bool durable = at->second->head <= log_.durable();
    found.emplace_back(at->first, durable ? at->second->applied : EntryId());
  }
  const std::weak_ptr<char> watch = alive_.Watch();
  for (const auto& [name, entry] : found) {
    if (!log_.error().ok()) return;
    TellDurable(name, entry);
    if (watch.expired()) return;  // the host has destroyed the engine
  }
  if (found.size() < objects_max) return;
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
