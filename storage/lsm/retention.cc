#include "storage/lsm/retention.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/threshold.h"
#include "storage/lsm/core.h"

namespace paxosstore::storage::lsm {
namespace {

// The bytes of the deletions in one period are limited to the object's size divided by this number.
constexpr uint64_t kRetainedPart = 16;

// Estimates the size of the object's records in the tables. Only a table that also holds other
// objects has to be opened.
uint64_t ApproximateSizeOf(const Core& core, std::string_view object) {
  const std::string from = ObjectPrefix(object), to = PrefixEnd(from);
  uint64_t bytes = 0;
  for (uint32_t level = 0; level < kLevels; ++level) {
    for (const TablePtr& table : core.version->Overlapping(Family::kElements, level, from, to)) {
      const TableInfo& info = table->info();
      if (from <= info.smallest && info.largest < to) {
        bytes += info.content_bytes;
      } else if (const auto reader = core.cache.Open(*table); reader.ok()) {
        const size_t blocks = (*reader)->FindBlock(to) - (*reader)->FindBlock(from);
        bytes += info.content_bytes * blocks / std::max<size_t>((*reader)->blocks(), 1);
      }
    }
  }
  return bytes;
}

}  // namespace

Retention Retention::AfterRestart(EntryId applied) {
  Retention retention;
  retention.older_upto_ = applied;
  retention.older_bytes_ = UINT32_MAX;
  return retention;
}

void Retention::NoteDeletions(uint64_t bytes) {
  newer_bytes_ = static_cast<uint32_t>(std::min<uint64_t>(newer_bytes_ + bytes, UINT32_MAX));
}

EntryId Retention::Advance(const Core& core, std::string_view object, EntryId from, EntryId to) {
  if (older_bytes_ == 0 && newer_bytes_ == 0) return EntryId();
  // The object's size is estimated only once in `least` entries.
  const uint64_t least = std::max<uint64_t>(core.options.changes_kept, 1);
  const auto age = [&](EntryId entry) {
    return (std::max(entry, older_upto_).value() - older_upto_.value()) / least;
  };
  if (!CROSSES(kLsmChanges, age(to) > age(from))) return EntryId();
  const uint64_t budget =
      std::min<uint64_t>(ApproximateSizeOf(core, object) / kRetainedPart, UINT32_MAX / 4);
  // The older period is also forgotten if its deletions far exceed the budget. That happens when
  // they have removed much of the object.
  if (newer_bytes_ <= budget && older_bytes_ <= budget * 2) return EntryId();
  older_bytes_ = std::exchange(newer_bytes_, 0);
  return std::exchange(older_upto_, to);
}

}  // namespace paxosstore::storage::lsm
