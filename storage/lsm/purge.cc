#include "storage/lsm/purge.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore::storage::lsm {

Purge Purge::ForCompaction(const Core* core, std::shared_ptr<const Version> version,
                           uint32_t level) {
  return Purge(core, std::move(version), level, BatchSeq());
}

Purge Purge::ForFlush(const Core* core, BatchSeq upto) { return Purge(core, nullptr, 0, upto); }

bool Purge::Keeps(Family family, std::string_view key, const RecordView& record) {
  if (prefix_.empty() || key.substr(0, prefix_.size()) != prefix_) {
    const std::optional<size_t> length = PrefixLength(key);
    if (!length.has_value()) return false;  // nobody can ask for that
    prefix_ = key.substr(0, *length);
    object_ = *ObjectOfKey(key);
  }
  return family == Family::kMeta ? KeepsMeta(key, record, prefix_.size())
                                 : KeepsElement(key, record, prefix_.size());
}

bool Purge::KeepsMeta(std::string_view key, const RecordView& record, size_t prefix) const {
  if (record.deleted) {
    if (!Lowest(Family::kMeta, key)) return true;
    DECISION(object_, "purges the tombstone of its metadata: no table below level {} holds it",
             level_);
    return false;
  }
  const bool is_range = key.size() > prefix && key[prefix] == '\x01';
  const DirectoryEntry* state = core_->objects.FindEvenDropped(object_);
  // An object whose meta record was unreadable when the engine was opened has been dropped, so that
  // record is deleted too.
  SOMETIMES_IF(!is_range && state == nullptr && !core_->unread.empty(), kUnreadMetaRecordDeleted);
  if (!is_range) return state != nullptr || core_->unread.empty();
  if (state == nullptr) return false;
  const std::optional<std::pair<BatchSeq, uint32_t>> range = ParseRangeKey(key);
  const BatchSeq cleared = state->meta.cleared;
  return range.has_value() && (range->first >= cleared || cleared > durable());
}

bool Purge::KeepsElement(std::string_view key, const RecordView& record, size_t prefix) const {
  const DirectoryEntry* state = core_->objects.FindEvenDropped(object_);
  if (state == nullptr) return false;
  const BatchSeq durable_upto = MUTATE(kLsmUndurableClearPurges, durable(), core_->last);
  if (record.seq < state->meta.cleared && state->meta.cleared <= durable_upto) {
    DECISION(object_, "purges element {} of batch {}: batch {} cleared it, and {} is durable",
             key.substr(prefix), record.seq, state->meta.cleared, durable());
    return false;
  }
  if (state->ranges != nullptr) {
    const std::string_view name = key.substr(prefix);
    const bool covered =
        std::any_of(state->ranges->begin(), state->ranges->end(), [&](const RangeDelete& range) {
          return range.seq <= durable_upto && range.Covers(name, record.seq);
        });
    if (covered) {
      DECISION(object_, "purges element {} of batch {} under a range deletion; batch {} is durable",
               key.substr(prefix), record.seq, durable());
      return false;
    }
  }
  if (!record.deleted || version_ == nullptr) return true;
  // Whoever asks what changed since an entry that is promised must hear of this.
  const bool asked =
      record.entry > state->durable_known_since && !PLANTED_BUG(kLsmChangesForgotten);
  if (asked || !Lowest(Family::kElements, key)) return true;
  DECISION(object_,
           "purges the tombstone of {} from entry {} at level {}; it knows changes since entry {}",
           key.substr(prefix), record.entry, level_, state->durable_known_since);
  return false;
}

bool Purge::Lowest(Family family, std::string_view key) const {
  if (version_ == nullptr) return false;
  if (PLANTED_BUG(kLsmTombstoneDroppedEarly)) return true;
  for (uint32_t level = level_ + 1; level < kLevels; ++level) {
    const Version::Level& tables = version_->level(family, level);
    const auto it = std::lower_bound(tables.begin(), tables.end(), key,
                                     [](const TablePtr& table, std::string_view sought) {
                                       return table->info().largest < sought;
                                     });
    if (it != tables.end() && (*it)->info().MayHold(key)) return false;
  }
  return true;
}

}  // namespace paxosstore::storage::lsm
