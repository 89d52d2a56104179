#include "storage/main_delta/merger.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "storage/main_delta/merge_job.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr uint64_t kTinyDeltaBytes = 100;
constexpr auto kUnsyncedStepsMax = THRESHOLD(kUnsyncedMergeSteps, uint64_t{16});
// An object that is small beside its history is as well copied whole.
constexpr uint64_t kHistoryPart = 16;

}  // namespace

// --- Which ---

bool Merger::Due(const ObjectTable& table) const {
  const uint64_t bytes = table.unmerged_bytes();
  if (bytes == 0) return false;
  if (BUGGIFY(kMergeAtOnce) || (table.main != nullptr && table.Cleared())) return true;
  const uint64_t part = table.main_bytes() / 100 * options_.delta_percent_max;
  const uint64_t bound =
      std::min(options_.delta_bytes_max, std::max(options_.delta_bytes_min, part));
  return bytes > (BUGGIFY(kTinyDelta) ? kTinyDeltaBytes : bound);
}

// What a delta deletes or replaces goes on taking room in the main part. How much is not known
// without reading; how many elements, is.
bool Merger::DueForRoom(const ObjectTable& table) const {
  if (!short_of_room_ || table.main == nullptr) return false;
  return table.unmerged_elements() * 100 > table.main->elements * mains_->GarbageMax();
}

// A deleted range takes a few bytes in the delta, however much it hides.
bool Merger::DueByRanges(const ObjectTable& table) const {
  if (table.layers.empty()) return false;
  const DeltaLayers layers = table.Layers();
  // Without a main part, only a merge frees the log records whose values a range has deleted.
  if (table.main == nullptr) {
    const auto has_range = [](const auto& layer) { return !layer->ranges().empty(); };
    return short_of_room_ && std::ranges::any_of(layers, has_range);
  }
  uint64_t hidden = 0;
  for (size_t i = 0; i < table.main->runs.size(); ++i) {
    if (table.main->IsHidden(i, layers)) hidden += table.main->runs[i]->place().bytes();
  }
  return hidden * 100 >
         table.main_bytes() * std::min(options_.delta_percent_max, mains_->GarbageMax());
}

void Merger::QueueIfDue(ObjectTable& table, bool new_ranges) {
  if (table.Busy()) return;
  if (Due(table) || DueForRoom(table) || (new_ranges && DueByRanges(table))) Queue(table);
}

void Merger::Queue(ObjectTable& table) {
  table.queued = true;
  queue_.push_back(table.number);
  events_.work();
}

// --- Steps ---

void Merger::Assist(uint64_t bytes) {
  if (active_ == 0 && queue_.empty()) return;
  const uint64_t percent = std::max(options_.delta_percent_max, 1u);
  assist_ += bytes * 2 * (100 / percent + 1);
  while (CROSSES(kDeltaStepBytes, assist_ >= options_.step_bytes) && Step(options_.step_bytes)) {
    assist_ -= options_.step_bytes;
  }
  assist_ = std::min(assist_, options_.step_bytes);
  events_.work();
}

bool Merger::Step(uint64_t bytes) {
  if (!log_->error().ok() || awaiting_room_ || (active_ == 0 && !BeginNext())) return false;
  ObjectTable& table = *tables_->FindNumber(active_);
  const absl::Status stepped = table.job->Step(bytes);
  if (!stepped.ok()) {
    OnError(table, stepped);
  } else if (table.job->finished()) {
    finished_.push_back(active_);
    active_ = 0;
    if (PLANTED_BUG(kSwitchHalfSeen)) {
      table.layers.erase(table.layers.begin(), table.layers.begin() + table.frozen);
      table.frozen = 0;
    }
  }
  table.CheckInvariants();
  return !awaiting_room_ && (active_ != 0 || !queue_.empty());
}

// On a nearly full disk a merge that frees a file goes before all others: until it is done, each
// makes the disk fuller.
ObjectTable* Merger::NextForRoom() {
  const MainFile* victim = short_of_room_ ? mains_->ChooseVictim() : nullptr;
  if (victim == nullptr) return nullptr;
  const Tables::ByFile& runs = tables_->by_run();
  for (auto at = runs.lower_bound({victim->number, 0});
       at != runs.end() && at->first.first == victim->number; ++at) {
    if (at->second->job == nullptr && !at->second->damaged) return at->second;
  }
  return nullptr;
}

// One that has no room goes to the end of the queue: the others may make some.
bool Merger::BeginNext() {
  ObjectTable* const for_room = NextForRoom();
  if (for_room != nullptr && Begin(*for_room)) return true;
  for (size_t left = queue_.size(); left > 0; --left) {
    ObjectTable* const table = tables_->FindNumber(queue_.front());
    queue_.pop_front();
    if (table == nullptr || !table->queued) continue;
    if (Begin(*table)) return true;
    queue_.push_back(table->number);
  }
  if (for_room != nullptr || !queue_.empty()) AwaitRoom();
  return false;
}

// False if the disk has no room for it.
bool Merger::Begin(ObjectTable& table) {
  LogRecord record;
  record.kind = LogRecord::Kind::kSwitch;
  record.object = table.name;
  record.before = table.head;
  record.entry = table.applied;
  record.known_since = table.applied;
  record.progress = table.progress;
  auto job =
      std::make_unique<MergeJob>(table.main, table.Layers(), std::move(record), mains_, options_);
  // The old runs are there until the new ones are durable. What is left is for the log, and for
  // objects that take less.
  if (short_of_room_ && 2 * job->bytes_max() > mains_->FreeBytes()) return false;
  table.queued = false;
  table.job = std::move(job);
  table.frozen = table.layers.size();
  DECISION(table.name, "merges {} delta layers into the main part, at entry {}", table.frozen,
           table.applied);
  active_ = table.number;
  return true;
}

void Merger::OnError(ObjectTable& table, const absl::Status& error) {
  DECISION(table.name, "cannot finish its merge: {}", error);
  if (absl::IsResourceExhausted(error) && !PLANTED_BUG(kFullDiskEndsEngine)) {
    Abandon(table);
    Queue(table);
    return AwaitRoom();
  }
  if (table.job->write_failed() || !absl::IsDataLoss(error)) return log_->Fail(error);
  Abandon(table);
  events_.damaged(table);
}

void Merger::AwaitRoom() {
  awaiting_room_ = true;
  executor_->After(options_.retry_after, alive_.Guard([this] {
    awaiting_room_ = false;
    events_.work();
  }));
}

void Merger::Abandon(ObjectTable& table) {
  if (active_ == table.number) active_ = 0;
  if (table.job != nullptr) {
    for (const RunPlace& place : table.job->written()) mains_->Release(place, Lsn());
  }
  table.job.reset();
  table.frozen = 0;
}

// --- The switch ---

// Several merges share a sync; a long one is synced bit by bit, so that no sync takes long.
void Merger::Sync() {
  const bool merging = active_ != 0 || (!queue_.empty() && !awaiting_room_);
  const bool much = CROSSES(kUnsyncedMergeSteps,
                            mains_->unsynced_bytes() > kUnsyncedStepsMax * options_.step_bytes);
  const bool due = much || (!merging && !finished_.empty());
  if (syncing_ || !due) return;
  syncing_ = true;
  auto switch_all = [this, synced = std::exchange(finished_, {})](const absl::Status& status) {
    if (!status.ok()) return log_->Fail(status);
    if (!log_->error().ok()) return;
    syncing_ = false;
    for (const uint64_t number : synced) {
      ObjectTable* table = tables_->FindNumber(number);
      if (table != nullptr) Switch(*table);
    }
    events_.work();
  };
  if (PLANTED_BUG(kSwitchBeforeSync)) return switch_all(absl::OkStatus());
  mains_->Sync(alive_.Guard(std::move(switch_all)));
}

// The new runs are held already, by the job that wrote them.
void Merger::Switch(ObjectTable& table) {
  for (const RunPlace& written : table.job->written()) CHECK(mains_->Synced(written));
  LogRecord record = table.job->switch_record();
  if (PLANTED_BUG(kSwitchNamesHead)) record.before = table.head;
  const Lsn switched = log_->Append(record);
  auto main = std::make_shared<MainPart>(table.job->runs());
  tables_->SetMain(table, main->runs.empty() ? nullptr : std::move(main),
                   [&](const RunPlace& old) { mains_->Release(old, switched); });
  table.known_since = std::max(table.known_since, record.known_since);
  table.history.Remember(table.job->layers(), record.known_since,
                         std::min(options_.history_bytes_max, table.main_bytes() / kHistoryPart));
  const auto keep_from =
      MUTATE(kMergeForgetsWrites, table.layers.begin() + table.frozen, table.layers.end());
  table.layers.erase(table.layers.begin(), keep_from);
  DECISION(table.name,
           "switches to the main part of entry {}, and keeps {} delta layers up to entry {}",
           record.entry, table.layers.size(), table.applied);
  // What the record does not include is still in the delta.
  const bool includes_all = record.before == table.head;
  CHECK_EQ(table.layers.empty(), includes_all);
  table.frozen = 0;
  table.base_file = switched.file;
  table.job.reset();
  ++merges_;
  tables_->Reweigh(table);
  table.CheckInvariants();
  QueueIfDue(table);
}

}  // namespace paxosstore::storage::main_delta
