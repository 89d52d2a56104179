// The LSM-tree: what holds between any two events.
#include "core/base/check.h"
#include "storage/lsm/core.h"

namespace paxosstore::storage::lsm {

void Core::CheckInvariants() const {
  CHECK_LE(manifest.tables().last, flushed);
  // Reads take the first record that they find, from the newest memtable on.
  BatchSeq before = flushed;
  for (const auto& full : frozen) {
    CHECK_GT(full->last(), before);
    before = full->last();
  }
  if (memtable->last() > BatchSeq()) CHECK_GT(memtable->last(), before);
  CHECK_LE(Unflushed(), last);
}

void Core::CheckInvariants(const DirectoryEntry& state) const {
  const ObjectMeta& meta = state.meta;
  CHECK_EQ(meta.applied == EntryId(), !meta.progress.empty());
  CHECK_LE(meta.known_since, meta.applied);
  CHECK_LE(state.durable_known_since, meta.known_since);
  CHECK_LE(meta.cleared, last);
}

// Reads look into one table of each level but level 0, and stop at the first record.
void Version::CheckInvariants() const {
  for (const auto& levels : levels_) {
    for (uint32_t level = 0; level < kLevels; ++level) {
      const TableInfo* before = nullptr;
      for (const TablePtr& table : levels[level]) {
        const TableInfo& info = table->info();
        CHECK(info.smallest <= info.largest);
        if (before != nullptr && level == 0) CHECK_LT(info.last, before->last);
        if (before != nullptr && level > 0) CHECK(before->largest < info.smallest);
        before = &info;
      }
    }
  }
}

}  // namespace paxosstore::storage::lsm
