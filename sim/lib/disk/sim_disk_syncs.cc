#include <paxsim/detail/sim_disk_syncs.h>

#include <algorithm>
#include <utility>

namespace paxsim {

PendingSyncs::PendingSyncs(EventQueue* queue, ActorId actor, CompleteFn complete, DropFn drop)
    : queue_(queue), actor_(actor), complete_(std::move(complete)), drop_(std::move(drop)) {}

PendingSyncs::~PendingSyncs() {
  for (const Pending& pending : pending_) {
    queue_->Cancel(pending.event);
    if (drop_) drop_(pending.asked);
  }
}

void PendingSyncs::Add(Instant at, const Asked& asked, Done done) {
  last_ = std::max(last_, at);
  const TimerId event = queue_->Schedule(last_, actor_, EventKind::kSync, [this] { RunFirst(); });
  pending_.push_back({event, asked, std::move(done)});
}

void PendingSyncs::RunFirst() {
  Pending first = std::move(pending_.front());
  pending_.erase(pending_.begin());
  const absl::Status status = complete_(first.asked);
  // This call may destroy *this: the file may be closed by its own completion.
  std::move(first.done)(status);
}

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

}  // namespace paxsim
