#include "sim/lib/disk/ext4_journal.h"

#include <algorithm>
#include <utility>

namespace paxosstore::sim {

void Ext4Journal::Add(Change change, SimDirectory::FilePtr file) {
  const uint64_t upto =
      change == Change::kName ? directory_->next_operation() : file->next_operation();
  entries_.push_back({change, std::move(file), upto});
}

uint64_t Ext4Journal::EndOf(const SimDiskFile& file) const {
  for (uint64_t count = entries_.size(); count > 0; --count) {
    if (entries_[count - 1].file.get() == &file) return first_ + count;
  }
  return 0;
}

void Ext4Journal::Commit(uint64_t upto) {
  for (; first_ < upto; ++first_, entries_.pop_front()) {
    const Entry& entry = entries_.front();
    SimDiskFile::Journaled& journaled = entry.file->journaled();
    switch (entry.change) {
      case Change::kName:
        directory_->Commit(entry.upto);
        break;
      case Change::kAppend:  // With delayed allocation, the size may still wait for its data.
        break;
      case Change::kAllocation:
        journaled.allocated = entry.upto;
        [[fallthrough]];
      case Change::kTruncation:
        journaled.at_least = entry.upto;
        break;
    }
  }
}

void Ext4Journal::Crash(RandomStream& stream, NameFates* fates) {
  // Keeping nothing and keeping everything each have a chance of at least a quarter.
  const uint64_t count = entries_.size(), shape = stream.Below(4);
  const uint64_t kept = shape == 0 ? 0 : shape == 1 ? count : stream.Below(count + 1);
  for (uint64_t i = 0; i < count; ++i) {
    const Entry& entry = entries_[i];
    if (entry.change == Change::kName) {
      ++(i < kept ? fates->kept : fates->lost);
    } else if (i >= kept && entry.change != Change::kAllocation) {
      uint64_t& at_most = entry.file->journaled().at_most;
      at_most = std::min(at_most, entry.upto - 1);
    }
  }
  Commit(first_ + kept);
  first_ = end();
  entries_.clear();
}

}  // namespace paxosstore::sim
