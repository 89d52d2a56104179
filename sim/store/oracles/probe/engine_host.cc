#include "sim/store/oracles/probe/engine_host.h"

#include <utility>

#include "core/base/check.h"
#include "sim/store/oracles/probe/image_damage.h"
#include "storage/lsm/manifest_format.h"

namespace paxosstore::sim {

// The host's disk with the errors of FailOpens. The disk itself fails an open only for lack of file
// descriptors, which the engines do not treat as damage.
class EngineHost::MountedDisk : public Disk {
 public:
  explicit MountedDisk(EngineHost* host)
      : disk_(host->disk_.Mount()), failing_(&host->failing_opens_) {}

  absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name, OpenMode mode) override {
    if (failing_->count == 0 || name != failing_->file) return disk_->Open(name, mode);
    --failing_->count;
    return absl::DataLossError(failing_->file + ": open: input/output error");
  }
  absl::Status Rename(std::string_view from, std::string_view to) override {
    return disk_->Rename(from, to);
  }
  absl::Status Remove(std::string_view name) override { return disk_->Remove(name); }
  absl::StatusOr<std::vector<std::string>> List() const override { return disk_->List(); }
  void SyncDirectory(Done done) override { disk_->SyncDirectory(std::move(done)); }
  uint64_t FreeBytes() const override { return disk_->FreeBytes(); }

 private:
  const std::unique_ptr<SimDisk> disk_;
  FailingOpens* const failing_;
};

EngineHost::EngineHost(const SimDirectory::Names& files, storage::EngineOptions options,
                       EngineShadow shadow, ShadowContext context, uint64_t seed)
    : options_(std::move(options)),
      shadow_(std::move(shadow)),
      context_(std::move(context)),
      random_(seed, nullptr),
      decisions_(seed, nullptr) {
  std::string bytes;
  for (const auto& [name, file] : files) {
    if (!IsEngineFile(name)) continue;
    file->ReadPlatter(0, file->platter_size(), &bytes);
    disk_.Install(name, bytes);
  }
  disk_.set_io_errors(&io_errors_);
  DiskOptions disk;
  disk.fills_within_bytes = uint64_t{256} << random_.Below(6);
  disk_.set_options(disk);
}

void EngineHost::Start() {
  process_ = std::make_unique<Process>();
  Process& process = *process_;
  process.executor = std::make_unique<SimExecutor>(&queue_, actor_, nullptr);
  process.disk = std::make_unique<MountedDisk>(this);
  options_.bitcask.salt = options_.main_delta.salt = random_.Next();
  for (const auto& [name, file] : disk_.directory().cached())
    process.found_files[name] = file->size();
  while (process.set == nullptr) {
    process.at_start = disk_.counters();
    auto set = OpenEngines(process.disk.get(), process.executor.get(), options_,
                           [this] { return MakeHooks(); });
    if (set.ok()) {
      process.set = *std::move(set);
    } else {
      CHECK_MSG(disk_.counters().failed_calls > process.at_start.failed_calls,
                "the engines do not open: " + set.status().ToString());
    }
  }
  process.checked = std::make_unique<CheckedEngine>(process.set.get(), &shadow_, &context_);
  process.reader = std::make_unique<EngineReader>(process.checked.get(), process.executor.get(),
                                                  random_.Next(), 16);
  // A Bitcask does not report the objects that it has found.
  process.set->engine(storage::EngineKind::kBitcask)
      .Visit({}, SIZE_MAX, [&](std::string_view object, EntryId applied) {
        process.reported.emplace(object, applied);
      });
  ForEachEngine(*process.set, [](auto& engine) { engine.Start(); });
}

EngineHooks EngineHost::MakeHooks() {
  EngineHooks hooks;
  hooks.on_durable = [this](std::string_view object, EntryId entry) {
    process_->reported[std::string(object)] = entry;
    if (entry == EntryId() || !shadow_.OnDurable(object, entry))
      Fail(kEngineReportsName, QuoteBytes(object) + " is reported at an entry that it never had");
  };
  hooks.on_failure = [this](const absl::Status& error) {
    process_->has_failed = true;
    if (!MustFail() && disk_.counters().failed_calls == process_->at_start.failed_calls)
      Fail(kEngineReportsName, "an engine stops without a reason: " + error.ToString());
  };
  hooks.barrier = [this](Done ready) {
    const bool fails = std::exchange(process_->fails_barrier, false);
    process_->has_failed_barrier |= fails;
    process_->executor->After(
        random_.Between({}, Microseconds(400)), [fails, ready = std::move(ready)]() mutable {
          std::move(ready)(fails ? absl::DataLossError("the log has failed") : absl::OkStatus());
        });
  };
  return hooks;
}

bool EngineHost::MustFail() const {
  return process_->has_failed_barrier ||
         disk_.counters().failed_syncs > process_->at_start.failed_syncs;
}

void EngineHost::ClearFaults() {
  process_->fails_barrier = false;
  io_errors_.Clear();
  failing_opens_ = {};
  disk_.ClearFaults();
  disk_.set_free_bytes(UINT64_MAX);
}

void EngineHost::Stop(bool cuts_power) {
  queue_.Kill(actor_);
  process_.reset();
  cuts_power ? disk_.Crash() : disk_.ProcessKilled();
}

absl::Status EngineHost::Inspect(const storage::EngineOptions& options,
                                 absl::FunctionRef<void(const StorageEngine&)> use) {
  SimExecutor executor(&queue_, actor_, nullptr);
  MountedDisk disk(this);
  ASSIGN_OR_RETURN(const auto set, OpenEngines(&disk, &executor, options));
  use(*set);
  return absl::OkStatus();
}

void EngineHost::RunEvents(uint64_t count) {
  // Time usually passes slowly, so that snapshots and timers stay pending during many batches.
  const Instant deadline = queue_.now() + Milliseconds(random_.Below(16) == 0 ? 500 : 2);
  while (count > 0 && queue_.RunOneBefore(deadline)) --count;
}

void EngineHost::RunFor(Duration time) {
  const Instant deadline = queue_.now() + time;
  for (uint64_t events = 0; queue_.RunOneBefore(deadline); ++events)
    CHECK_LT(events, kEventsUntilIdleMax);
}

void EngineHost::RunUntilIdle() {
  for (uint64_t events = 0; queue_.RunOne(); ++events)
    CHECK_MSG(events < kEventsUntilIdleMax, "the engines do not finish their background work");
  if (process_->open_flushes > 0) Fail(kEngineReportsName, "a flush is never answered");
  if ((MustFail() || process_->has_refused) && !has_failed())
    Fail(kEngineReportsName, "an engine does not report its failure");
}

void EngineHost::Flush() {
  ++process_->open_flushes;
  engine().Flush([this, had_failed = has_failed()](const absl::Status& status) {
    --process_->open_flushes;
    OnResult(status);
    if (had_failed && status.ok()) Fail(kEngineReportsName, "a flush succeeds after a failure");
  });
}

void EngineHost::Settle() {
  Flush();
  RunUntilIdle();
  if (has_failed()) return;
  engine().Visit({}, SIZE_MAX, [this](std::string_view object, EntryId applied) {
    if (applied != EntryId() && process_->reported[std::string(object)] != applied)
      Fail(kEngineReportsName, QuoteBytes(object) + " is flushed, but not reported as durable");
  });
}

void EngineHost::SetShortOfRoom(bool is_short) {
  process_->is_short_of_room = is_short;
  ForEachEngine(unchecked(), [is_short](auto& engine) { engine.SetShortOfRoom(is_short); });
}

std::string EngineHost::Read(const std::string& file) const {
  const SimDirectory::FilePtr found = disk_.directory().Find(file);
  std::string bytes;
  if (found != nullptr) found->Read(0, found->size(), &bytes);
  return bytes;
}

storage::lsm::TableSet EngineHost::Tables() {
  storage::lsm::IoCounters io;
  const auto manifest = storage::lsm::ReadManifests(disk_.Mount().get(), &io);
  CHECK(manifest.ok());
  return manifest->best.tables;
}

std::optional<storage::lsm::TableInfo> EngineHost::FindTable(const std::string& file) {
  if (!file.starts_with("lsm-0")) return std::nullopt;
  for (const auto& [number, table] : Tables().tables) {
    if (storage::lsm::TableName(number) == file) return table.info;
  }
  return std::nullopt;
}

std::vector<std::string> EngineHost::Files(std::string_view prefix) const {
  std::vector<std::string> names;
  for (const auto& [name, file] : disk_.directory().cached()) {
    if (name.starts_with(prefix)) names.push_back(name);
  }
  return names;
}

}  // namespace paxosstore::sim
