#include "storage/lsm/batch_writer.h"

#include <algorithm>
#include <forward_list>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::lsm {
namespace {

// The approximate size of the record of a deletion, without its name.
constexpr uint64_t kDeletionOverhead = 16;

// An empty end is beyond every name.
bool Before(std::string_view name, std::string_view to) { return to.empty() || name < to; }

// Identifies the content of an object: its applied entry, last clearing, and import progress.
using ContentId = std::tuple<EntryId, BatchSeq, std::string>;
ContentId ContentIdOf(const DirectoryEntry* state) {
  if (state == nullptr) return {};
  return {state->meta.applied, state->meta.cleared, state->meta.progress};
}

}  // namespace

// Ranges happen first, then the points.
struct BatchWriter::Effects {
  // The names point into the batch, or into `found` if they were read from a deleted range.
  absl::btree_map<std::string_view, std::optional<std::string_view>> points;
  std::forward_list<std::string> found;
  std::vector<std::pair<std::string_view, std::string_view>> ranges;
  uint64_t deleted_bytes = 0;  // The approximate size of the records of deleted points.
};

struct BatchWriter::Staged : StagedBatch {
  std::string object;
  ContentId before;
  Effects effects;  // Only the ranges are left here. The points are in `memtable`.
  std::shared_ptr<MemTable> memtable = std::make_shared<MemTable>();
  uint64_t applied_bytes = 0;
};

// The object's range deletions stay until the clearing is durable: a crash may undo it.
DirectoryEntry& BatchWriter::Begin(std::string_view object, bool clear) {
  core_->last = core_->last.Next();
  DirectoryEntry& state = core_->objects.Change(object);
  if (state.dropped) {
    state.meta = ObjectMeta();
    state.durable_known_since = EntryId();
    state.retention = {};
  }
  if (!state.dropped && clear) NoteWideDeletion(object);
  if (state.dropped || clear) state.meta.cleared = core_->last;
  state.dropped = false;
  state.last = core_->last;
  return state;
}

void BatchWriter::NoteWideDeletion(std::string_view object) {
  ++core_->new_wide_deletions;
  if (core_->short_of_room) core_->emptied[std::string(object)] = core_->last;
}

void BatchWriter::Apply(std::string_view object, EntryId entry, const ElementBatch& batch) {
  const DirectoryEntry* before = core_->objects.Find(object);
  const bool bare = before == nullptr || batch.clear;
  Commit(object, entry, batch.clear, before, EffectsOf(object, batch, bare));
}

void BatchWriter::Stage(std::string_view object, EntryId entry, ElementBatch& batch) {
  const auto staged = std::make_shared<Staged>();
  staged->object = object;
  staged->before = ContentIdOf(core_->objects.Find(object));
  const bool bare = core_->objects.Find(object) == nullptr || batch.clear;
  staged->effects = EffectsOf(object, batch, bare);
  const std::string prefix = ObjectPrefix(object);
  for (const auto& [name, value] : std::exchange(staged->effects.points, {})) {
    if (bare && !value.has_value()) continue;
    const RecordView record{BatchSeq(), entry, !value.has_value(), value.value_or("")};
    staged->memtable->Add(Family::kElements, std::string(prefix).append(name), record);
    staged->applied_bytes += name.size() + record.value.size();
    Spend(kElementWriteCost);
    Spend(kByteCost, name.size() + record.value.size());
    if (!KeepWorking()) return;
  }
  batch.staged = staged;
}

bool BatchWriter::ApplyStaged(std::string_view object, EntryId entry, const ElementBatch& batch) {
  const DirectoryEntry* before = core_->objects.Find(object);
  // The object may have been in another engine when the batch was staged.
  auto* const own = dynamic_cast<Staged*>(batch.staged.get());
  if (own == nullptr) return false;
  Staged& staged = *own;
  if (staged.object != object || staged.before != ContentIdOf(before)) return false;
  core_->Rotate();
  core_->memtable = std::move(staged.memtable);
  Commit(object, entry, batch.clear, before, staged.effects);
  core_->memtable->Number(core_->last);
  core_->counted.applied_bytes += staged.applied_bytes;
  return true;
}

// Writes `effects` as a new batch. `before` is the object's directory entry, or null if it has
// none.
void BatchWriter::Commit(std::string_view object, EntryId entry, bool clear,
                         const DirectoryEntry* before, const Effects& effects) {
  const bool bare = before == nullptr || clear;
  DirectoryEntry& state = Begin(object, clear);
  ObjectMeta& meta = state.meta;
  // What an image does not show, and what went at once, was deleted nobody knows when.
  const bool begins_log = before == nullptr && entry == EntryId(1);
  const bool unknown = (meta.applied == EntryId() && !begins_log) || clear;
  if (unknown || !effects.ranges.empty()) meta.known_since = entry;
  state.retention.NoteDeletions(effects.deleted_bytes);
  meta.known_since =
      std::max(meta.known_since, state.retention.Advance(*core_, object, meta.applied, entry));
  meta.applied = entry;
  meta.progress.clear();
  Write(object, entry, effects, bare);
  WriteMeta(object, state);
}

void BatchWriter::Import(std::string_view object, const ElementBatch& piece,
                         std::string_view progress) {
  const bool bare = core_->objects.Find(object) == nullptr || piece.clear;
  const Effects effects = EffectsOf(object, piece, bare);
  DirectoryEntry& state = Begin(object, piece.clear);
  state.meta.progress = progress;
  Write(object, EntryId(), effects, bare);
  WriteMeta(object, state);
}

void BatchWriter::Drop(std::string_view object) {
  if (core_->objects.Find(object) == nullptr) return;
  DirectoryEntry& state = Begin(object, true);
  state.dropped = true;
  RecordView record;
  record.seq = core_->last;
  record.deleted = true;
  core_->memtable->Add(Family::kMeta, MetaKey(object), record);
}

void BatchWriter::Rewrite(std::string_view object) {
  DirectoryEntry& state = core_->objects.Change(object);
  core_->last = core_->last.Next();
  state.last = core_->last;
  if (state.dropped) {
    RecordView record;
    record.seq = core_->last;
    record.deleted = true;
    return core_->memtable->Add(Family::kMeta, MetaKey(object), record);
  }
  WriteMeta(object, state);
  if (state.ranges == nullptr) return;
  for (const RangeDelete& range : *state.ranges) {
    const std::string value = EncodeRange(range.from, range.to);
    core_->memtable->Add(Family::kMeta, RangeKey(object, range.seq, range.index),
                         {core_->last, EntryId(), false, value});
  }
}

void BatchWriter::RemoveRanges(std::string_view object, BatchSeq upto) {
  const DirectoryEntry* state = core_->objects.FindEvenDropped(object);
  if (state == nullptr || state->ranges == nullptr) return;
  const std::shared_ptr<const RangeDeletes> ranges = state->ranges;
  RangeDeletes kept;
  core_->last = core_->last.Next();
  for (const RangeDelete& range : *ranges) {
    if (range.seq > upto) {
      kept.push_back(range);
    } else {
      core_->memtable->Add(Family::kMeta, RangeKey(object, range.seq, range.index),
                           {core_->last, EntryId(), true, {}});
    }
  }
  core_->objects.SetRanges(object, std::move(kept));
}

BatchWriter::Effects BatchWriter::EffectsOf(std::string_view object, const ElementBatch& batch,
                                            bool bare) {
  Effects effects;
  // The names of one entry are in ascending order, so the hint usually saves a search.
  for (const ElementOp& op : batch.ops) {
    SpendOnCopy(op.name.size());
    if (op.kind == ElementOp::Kind::kPut) {
      effects.points.insert_or_assign(effects.points.end(), op.name, op.value);
    } else if (op.kind == ElementOp::Kind::kDelete) {
      effects.points.insert_or_assign(effects.points.end(), op.name, std::nullopt);
      effects.deleted_bytes += kDeletionOverhead + op.name.size();
    } else if (Before(op.name, op.value)) {
      // What the batch itself has put there: somebody may have seen it at an entry in between, and
      // ask what changed since.
      for (auto it = effects.points.lower_bound(op.name);
           it != effects.points.end() && Before(it->first, op.value); ++it) {
        it->second = std::nullopt;
        effects.deleted_bytes += kDeletionOverhead + it->first.size();
      }
      if (!bare) DeleteRange(object, op, effects);
    }
  }
  return effects;
}

// A range over few elements deletes them one by one. Looking stops at the limit, so it takes about
// as long as reading that many. The cursor is raw, so that it does not search the removed elements
// behind the range for a live one.
void BatchWriter::DeleteRange(std::string_view object, const ElementOp& op, Effects& effects) {
  const DirectoryEntry* const state = core_->objects.Find(object);
  if (state == nullptr) return;  // The object was dropped while Stage paused.
  const Snapshot snapshot(core_->SnapshotOf(object, *state));
  const std::unique_ptr<ElementCursor> cursor = snapshot.NewRawCursor();
  std::vector<std::string> names;
  for (cursor->Seek(op.name); cursor->Valid() && Before(cursor->name(), op.value); cursor->Next()) {
    Spend(kElementReadCost);
    if (cursor->removed()) continue;
    if (CROSSES(kLsmDeleted, names.size() == core_->options.range_deletes_max)) {
      effects.ranges.emplace_back(op.name, op.value);
      return;
    }
    names.emplace_back(cursor->name());
  }
  if (!cursor->status().ok()) {
    effects.ranges.emplace_back(op.name, op.value);
    return;
  }
  for (std::string& name : names) {
    effects.deleted_bytes += kDeletionOverhead + name.size();
    effects.points.insert_or_assign(effects.found.emplace_front(std::move(name)), std::nullopt);
  }
}

void BatchWriter::Write(std::string_view object, EntryId entry, const Effects& effects, bool bare) {
  RecordView record;
  record.seq = core_->last;
  record.entry = entry;
  uint32_t index = 0;
  for (const auto& [from, to] : effects.ranges) {
    const std::string value = EncodeRange(from, to);
    record.value = value;
    core_->memtable->Add(Family::kMeta, RangeKey(object, record.seq, index), record);
    core_->objects.AddRange(object, {std::string(from), std::string(to), record.seq, index});
    ++index;
    ++core_->new_ranges;
    NoteWideDeletion(object);
  }
  std::string key = ObjectPrefix(object);
  const size_t prefix_bytes = key.size();
  for (const auto& [name, value] : effects.points) {
    // Where nothing older counts there is nothing to delete.
    if (bare && !value.has_value()) continue;
    record.deleted = !value.has_value();
    record.value = value.value_or(std::string_view());
    core_->memtable->Add(Family::kElements, key.erase(prefix_bytes).append(name), record);
    core_->counted.applied_bytes += name.size() + record.value.size();
  }
}

void BatchWriter::WriteMeta(std::string_view object, const DirectoryEntry& state) {
  const std::string value = Encode(state.meta);
  core_->memtable->Add(Family::kMeta, MetaKey(object),
                       {core_->last, state.meta.applied, false, value});
  core_->CheckInvariants(state);
}

}  // namespace paxosstore::storage::lsm
