#include "storage/lsm/flusher.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "storage/lsm/merging_cursor.h"
#include "storage/lsm/purge.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr auto kToldAtOnce =
    THRESHOLD(kLsmFlushedObjects, size_t{256});  // objects, in one turn of the executor

}  // namespace

void Flusher::Flush(Done durable) {
  waiters_.push_back({core_->Unflushed(), std::move(durable)});
  core_->executor->Post(alive_.Guard([this] { core_->error.ok() ? RunWaiters() : FailWaiters(); }));
  StartSoon();
}

void Flusher::StartSoon() {
  if (starting_ || running_) return;
  starting_ = true;
  core_->executor->Post(alive_.Guard([this] {
    starting_ = false;
    Start();
  }));
}

// --- 1. The barrier ---

void Flusher::Start() {
  if (!core_->started || running_ || !core_->error.ok()) return;
  if (!waiters_.empty()) core_->Rotate();
  if (core_->frozen.empty()) return RunWaiters();
  running_ = true;
  memtables_ = core_->frozen.size();
  upto_ = core_->frozen.back()->last();
  auto ready = alive_.Guard([this](const absl::Status& logged) { OnBarrier(logged); });
  const bool ask = core_->hooks.barrier && !PLANTED_BUG(kLsmBarrierIgnored);
  DECISION(kWholeNode, "flushes {} memtables up to batch {} (waits for the log first: {})",
           memtables_, upto_, ask);
  if (ask) return core_->hooks.barrier(std::move(ready));
  ready(absl::OkStatus());
}

void Flusher::OnBarrier(const absl::Status& logged) {
  if (!logged.ok()) return core_->Fail(logged);
  for (const Family family : {Family::kMeta, Family::kElements}) {
    auto purge = std::make_shared<Purge>(Purge::ForFlush(core_, upto_));
    jobs_.push_back(std::make_unique<MergeJob>(
        core_, family, Records(family),
        [this, family, purge](std::string_view key, const RecordView& record) {
          return purge->Keeps(family, key, record) &&
                 (family == Family::kElements || KeepMeta(key, record));
        },
        UINT64_MAX, upto_));
  }
  core_->executor->Post(alive_.Guard([this] { Step(); }));
}

std::unique_ptr<RecordCursor> Flusher::Records(Family family) const {
  std::vector<std::unique_ptr<RecordCursor>> newest_first;
  for (size_t i = memtables_; i-- > 0;) {
    newest_first.push_back(core_->frozen[i]->NewCursor(family, upto_));
  }
  return std::make_unique<MergingCursor>(std::move(newest_first));
}

// Takes note of each object on the way.
bool Flusher::KeepMeta(std::string_view key, const RecordView& record) {
  if (ParseRangeKey(key).has_value()) return true;
  ObjectMeta meta;
  if (!record.deleted && !DecodeObjectMeta(record.value, meta)) return false;
  flushed_.push_back({ObjectOfKey(key).value_or(std::string()), meta.applied, meta.known_since});
  return true;
}

// --- 2. Writing ---

void Flusher::Step() {
  for (const auto& job : jobs_) {
    const absl::StatusOr<bool> done = job->Step(core_->options.step_bytes);
    if (!done.ok()) {
      DECISION(kWholeNode, "will retry the flush: {}", done.status());
      return Retry();
    }
    if (!*done) return core_->executor->Post(alive_.Guard([this] { Step(); }));
  }
  std::vector<NewTable> tables;
  for (const auto& job : jobs_) {
    for (NewTable& table : job->TakeTables()) tables.push_back(std::move(table));
  }
  jobs_.clear();
  sync_ = std::make_unique<TableSync>(
      core_, std::move(tables),
      alive_.Guard([this](const absl::Status& synced) { OnSynced(synced); }));
}

void Flusher::Retry() {
  jobs_.clear();
  flushed_.clear();
  core_->RemoveReleased();
  room_wait_.Begin(core_->options.retry_after, [this] {
    running_ = false;
    Start();
  });
}

// --- 3. and 4. Syncing ---

void Flusher::OnSynced(const absl::Status& synced) {
  if (!synced.ok()) return core_->Fail(synced);
  VersionEdit edit = core_->NewEdit();
  edit.last = upto_;
  for (const NewTable& table : sync_->tables()) edit.added.push_back({0, table.info});
  sync_ = nullptr;
  core_->manifest.Append(std::move(edit),
                         alive_.Guard([this](const absl::Status& edited) { Install(edited); }));
}

// --- 5. It is durable ---

void Flusher::Install(const absl::Status& edited) {
  if (!edited.ok()) return core_->Fail(edited);
  if (!core_->error.ok()) return;  // a merge has failed meanwhile
  core_->InstallVersion();
  core_->frozen.erase(core_->frozen.begin(),
                      core_->frozen.begin() + static_cast<ptrdiff_t>(memtables_));
  const BatchSeq before = std::exchange(core_->flushed, upto_);
  DECISION(kWholeNode, "has flushed the batches up to {}, of {} objects", upto_, flushed_.size());
  core_->CheckInvariants();
  telling_.push_back({std::exchange(flushed_, {}), 0, before, upto_});
  if (telling_.size() == 1) core_->executor->Post(alive_.Guard([this] { TellSome(); }));
  running_ = false;
  RunWaiters();
  StartSoon();
  installed_();
}

// Flushes in their order, so that what a later one says of an object comes later.
void Flusher::TellSome() {
  Installed& flush = telling_.front();
  const size_t from = flush.next;
  const size_t to = from + kToldAtOnce.Cap(flush.objects.size() - from);
  flush.next = to;
  for (size_t i = from; i < to; ++i) TakeOver(flush.objects[i], flush.before, flush.upto);
  const std::weak_ptr<char> alive = alive_.Watch();
  for (size_t i = from; i < to && core_->hooks.on_durable && core_->error.ok(); ++i) {
    if (flush.objects[i].applied == EntryId()) continue;
    core_->hooks.on_durable(flush.objects[i].object, flush.objects[i].applied);
    if (alive.expired()) return;
  }
  if (to == flush.objects.size()) {
    telling_.pop_front();
    installed_();
  }
  if (!telling_.empty()) core_->executor->Post(alive_.Guard([this] { TellSome(); }));
}

// An object that was dropped, cleared or made after the flush has nothing to do with what that says
// of it.
void Flusher::TakeOver(const Flushed& flushed, BatchSeq before, BatchSeq upto) {
  const DirectoryEntry* state = core_->objects.FindEvenDropped(flushed.object);
  if (state == nullptr || state->meta.cleared > upto) return;
  if (state->meta.cleared > before) core_->cleared_since = true;
  if (state->dropped) return core_->objects.Erase(flushed.object);
  core_->objects.Change(flushed.object).durable_known_since = flushed.known_since;
  if (state->ranges == nullptr) return;
  RangeDeletes kept;
  for (const RangeDelete& range : *state->ranges) {
    if (range.seq >= state->meta.cleared) kept.push_back(range);
  }
  core_->objects.SetRanges(flushed.object, std::move(kept));
}

void Flusher::RunWaiters() {
  // Before the start even what was found on the disk may be in the page cache only.
  if (!core_->started || !core_->error.ok()) return;
  std::vector<Done> ready;
  while (!waiters_.empty() && waiters_.front().upto <= core_->flushed) {
    ready.push_back(std::move(waiters_.front().durable));
    waiters_.pop_front();
  }
  for (Done& durable : ready) {
    if (!durable) continue;
    core_->executor->Post(alive_.Guard(
        [durable = std::move(durable)]() mutable { std::move(durable)(absl::OkStatus()); }));
  }
}

void Flusher::FailWaiters() {
  for (Waiter& waiter : std::exchange(waiters_, {})) {
    if (!waiter.durable) continue;
    core_->executor->Post(alive_.Guard([this, durable = std::move(waiter.durable)]() mutable {
      std::move(durable)(core_->error);
    }));
  }
}

}  // namespace paxosstore::storage::lsm
