#include "storage/lsm/lsm_engine.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/lsm/batch_writer.h"
#include "storage/lsm/compactor.h"
#include "storage/lsm/core.h"
#include "storage/lsm/flusher.h"
#include "storage/lsm/lsm_recovery.h"
#include "storage/lsm/snapshot.h"

namespace paxosstore::storage {
namespace {

constexpr auto kReportedAtOnce =
    THRESHOLD(kLsmOpenedObjects, size_t{256});  // objects, in one turn of the executor

}  // namespace

class LsmEngine::Impl {
 public:
  Impl(Disk* disk, Executor* executor, const LsmOptions& options, EngineHooks hooks)
      : core(disk, executor, options, std::move(hooks)),
        writer(&core),
        flusher(&core,
                [this] {
                  FlushDeletions();
                  compactor.StartSoon();
                }),
        compactor(&core, &writer, &flusher) {
    core.on_latched = [this] { flusher.FailWaiters(); };
  }

  void Begin(const absl::Status& manifest_durable);
  void ReportRecovered(const std::string& from);
  void FlushDeletions();
  void AfterWrite(uint64_t bytes);
  const lsm::DirectoryEntry& StateOf(std::string_view object) const;

  lsm::Core core;
  lsm::BatchWriter writer;
  lsm::Flusher flusher;
  lsm::Compactor compactor;
  lsm::Recovered recovered;
  Alive alive;
};

// The manifest is durable, whatever the last process left unsynced: what it does not know may go.
void LsmEngine::Impl::Begin(const absl::Status& manifest_durable) {
  if (!manifest_durable.ok()) return core.Fail(manifest_durable);
  DECISION_IF(!recovered.empty, kWholeNode,
              "takes the recovered manifest for durable, and removes the stray tables {}",
              recovered.strays);
  core.released = std::exchange(recovered.strays, {});
  core.RemoveReleased();
  core.started = true;
  ReportRecovered(std::string());
  flusher.StartSoon();
  compactor.StartSoon();
}

// Objects with a batch that is not durable are told of when that is.
void LsmEngine::Impl::ReportRecovered(const std::string& from) {
  std::vector<std::pair<std::string, EntryId>> durable;
  auto it = core.objects.all().lower_bound(from);
  for (; it != core.objects.all().end() && durable.size() < kReportedAtOnce; ++it) {
    const bool whole = !it->second.dropped && it->second.last <= core.flushed;
    durable.emplace_back(it->first, whole ? it->second.meta.applied : EntryId());
  }
  const std::weak_ptr<char> watch = alive.Watch();
  for (const auto& [object, applied] : durable) {
    if (applied == EntryId() || !core.hooks.on_durable || !core.error.ok()) continue;
    core.hooks.on_durable(object, applied);
    if (watch.expired()) return;
  }
  if (durable.size() < kReportedAtOnce) return;
  core.executor->Post(
      alive.Guard([this, next = durable.back().first + '\0'] { ReportRecovered(next); }));
}

// They are tiny, and would take long to fill a memtable. But they free nothing before they are
// durable, and until then every read of their object has to pass all ranges.
void LsmEngine::Impl::FlushDeletions() {
  const bool due =
      core.new_ranges > 4 * lsm::kRangesKept || (core.short_of_room && core.new_wide_deletions > 0);
  if (!due || !core.frozen.empty()) return;
  core.Rotate();
  flusher.StartSoon();
}

// A writer that is faster than merging merges with: the more tables wait in level 0, the more.
void LsmEngine::Impl::AfterWrite(uint64_t bytes) {
  const bool frees_room =
      core.short_of_room && lsm::MayFreeRoom(*core.version, core.memtable->elements());
  if (CROSSES(kMemtableBytes, core.memtable->bytes() >= core.options.memtable_bytes) ||
      frees_room || BUGGIFY(kLsmTinyMemtable)) {
    core.Rotate();
    flusher.StartSoon();
  }
  FlushDeletions();
  if (!core.released.empty()) compactor.StartSoon();
  const uint64_t waiting = core.version->level(lsm::Family::kElements, 0).size();
  if (CROSSES(kLsmLevel0Tables, waiting >= 2 * uint64_t{core.options.level0_tables})) {
    compactor.Help(std::min(bytes * waiting, core.options.step_bytes));
  }
  core.CheckInvariants();
}

const lsm::DirectoryEntry& LsmEngine::Impl::StateOf(std::string_view object) const {
  const lsm::DirectoryEntry* state = core.objects.Find(object);
  CHECK(state != nullptr);
  CHECK(state->meta.applied > EntryId() || !state->meta.progress.empty());
  return *state;
}

LsmEngine::LsmEngine(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
LsmEngine::~LsmEngine() = default;

absl::StatusOr<std::unique_ptr<LsmEngine>> LsmEngine::Open(Disk* disk, Executor* executor,
                                                           const LsmOptions& options,
                                                           EngineHooks hooks) {
  auto impl = std::make_unique<Impl>(disk, executor, options, std::move(hooks));
  ASSIGN_OR_RETURN(impl->recovered, lsm::Recover(&impl->core, &impl->writer));
  return std::unique_ptr<LsmEngine>(new LsmEngine(std::move(impl)));
}

void LsmEngine::Start() {
  Impl* const impl = impl_.get();
  auto begin = impl->alive.Guard([impl](const absl::Status& durable) { impl->Begin(durable); });
  if (!impl->recovered.empty && !PLANTED_BUG(kLsmFoundTakenForDurable)) {
    return impl->core.manifest.Append(impl->core.NewEdit(), std::move(begin));
  }
  impl->core.executor->Post([begin = std::move(begin)]() mutable { begin(absl::OkStatus()); });
}

void LsmEngine::SetShortOfRoom(bool is_short) {
  lsm::Core& core = impl_->core;
  core.short_of_room = is_short;
  core.cleared_since |= is_short;
  if (!is_short) {
    core.emptied.clear();
    core.manifest.OnRoom();
    impl_->flusher.OnRoom();
  }
  impl_->FlushDeletions();
  impl_->compactor.StartSoon();
}

EntryId LsmEngine::Applied(std::string_view object) const {
  const lsm::DirectoryEntry* state = impl_->core.objects.Find(object);
  return state == nullptr ? EntryId() : state->meta.applied;
}

absl::Status LsmEngine::Apply(std::string_view object, EntryId entry, const ElementBatch& batch) {
  RETURN_IF_ERROR(impl_->core.error);
  CHECK(entry > Applied(object));
  if (batch.staged != nullptr && impl_->writer.ApplyStaged(object, entry, batch)) {
    impl_->flusher.StartSoon();
    impl_->AfterWrite(impl_->core.memtable->bytes());
    return absl::OkStatus();
  }
  const uint64_t before = impl_->core.memtable->bytes();
  impl_->writer.Apply(object, entry, batch);
  impl_->AfterWrite(impl_->core.memtable->bytes() - before);
  return absl::OkStatus();
}

void LsmEngine::Stage(const std::string& object, EntryId entry, ElementBatch& batch) {
  impl_->writer.Stage(object, entry, batch);
}

absl::Status LsmEngine::Import(std::string_view object, const ElementBatch& piece,
                               std::string_view progress) {
  RETURN_IF_ERROR(impl_->core.error);
  CHECK(Applied(object) == EntryId());
  CHECK(!progress.empty());
  const uint64_t before = impl_->core.memtable->bytes();
  impl_->writer.Import(object, piece, progress);
  impl_->AfterWrite(impl_->core.memtable->bytes() - before);
  return absl::OkStatus();
}

absl::Status LsmEngine::Drop(std::string_view object) {
  RETURN_IF_ERROR(impl_->core.error);
  impl_->writer.Drop(object);
  impl_->AfterWrite(object.size());
  return absl::OkStatus();
}

absl::StatusOr<bool> LsmEngine::Get(std::string_view object, std::string_view name,
                                    std::string* value) const {
  const lsm::Snapshot snapshot(impl_->core.SnapshotOf(object, impl_->StateOf(object)));
  return snapshot.Get(name, value);
}

std::unique_ptr<ElementView> LsmEngine::Snapshot(std::string_view object) const {
  lsm::SnapshotState state = impl_->core.SnapshotOf(object, impl_->StateOf(object));
  state.skips_damage = impl_->core.options.keep_damaged;
  return std::make_unique<lsm::Snapshot>(std::move(state));
}

absl::StatusOr<StorageEngine::Changes> LsmEngine::ReadChanges(std::string_view object,
                                                              EntryId since, std::string_view after,
                                                              size_t bytes_max) const {
  const lsm::DirectoryEntry& state = impl_->StateOf(object);
  if (since > EntryId() && since < state.meta.known_since) {
    return absl::FailedPreconditionError("changes are known since entry " +
                                         ToString(state.meta.known_since) + " only");
  }
  const lsm::Snapshot snapshot(impl_->core.SnapshotOf(object, state));
  ASSIGN_OR_RETURN(Changes changes, lsm::ReadChanges(snapshot, since, after, bytes_max));
  changes.version = state.meta.applied;
  return changes;
}

EntryId LsmEngine::ChangesKnownSince(std::string_view object) const {
  const lsm::DirectoryEntry* state = impl_->core.objects.Find(object);
  return state == nullptr ? EntryId() : state->meta.known_since;
}

std::string LsmEngine::ImportProgress(std::string_view object) const {
  const lsm::DirectoryEntry* state = impl_->core.objects.Find(object);
  return state == nullptr ? std::string() : state->meta.progress;
}

void LsmEngine::Visit(
    std::string_view after, size_t limit,
    absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const {
  const lsm::ObjectDirectory::Map& objects = impl_->core.objects.all();
  auto it = after.empty() ? objects.begin() : objects.upper_bound(after);
  for (; it != objects.end() && limit > 0; ++it) {
    if (it->second.dropped) continue;
    visit(it->first, it->second.meta.applied);
    --limit;
  }
}

void LsmEngine::Flush(Done durable) { impl_->flusher.Flush(std::move(durable)); }

EngineStats LsmEngine::stats() const {
  const lsm::Core& core = impl_->core;
  EngineStats stats = core.counted;
  stats.objects = core.objects.all().size();
  stats.file_bytes = core.manifest.file_bytes();
  core.version->ForEach([&stats](uint32_t, const lsm::TablePtr& table) {
    stats.file_bytes += table->info().bytes;
    if (table->info().family == lsm::Family::kMeta) return;
    stats.elements += table->info().records;
    stats.live_bytes += table->info().content_bytes;
  });
  const auto add = [&stats](const lsm::MemTable& memtable) {
    stats.elements += memtable.elements();
    stats.live_bytes += memtable.data_bytes();
    stats.unflushed_bytes += memtable.data_bytes();
  };
  for (const auto& memtable : core.frozen) add(*memtable);
  add(*core.memtable);
  stats.written_bytes = core.io.written_bytes;
  stats.read_bytes = core.io.read_bytes;
  return stats;
}

}  // namespace paxosstore::storage
