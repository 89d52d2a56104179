// The classes in this file track when the writes to a simulated disk become durable.
#ifndef PAXSIM_DETAIL_SIM_DISK_SYNCS_H_
#define PAXSIM_DETAIL_SIM_DISK_SYNCS_H_

#include <paxsim/event_queue.h>
#include <paxsim/observers.h>
#include <paxsim/runtime/disk.h>
#include <paxsim/sim_disk_file.h>
#include <paxsim/sim_random.h>

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"

namespace paxsim {

// The pending syncs of one open file, or of the directory. They are events of the disk's actor and
// complete in the order of the calls. Destroying this object drops them without running their
// completions.
class PendingSyncs {
 public:
  // One sync request.
  struct Asked {
    uint64_t upto = 0;  // the sync covers the disk operations with sequence numbers below this
    bool fails = false;
    SyncNumber number = {};  // the sync's id for SyncObserver; unset for directory syncs
    uint64_t journal = 0;    // the sync commits the Ext4Journal up to this position
    // The only folder that a directory sync covers, if it does not cover all.
    std::optional<std::string> folder = {};
  };
  // A callback that makes the data of a due sync durable, or simulates the sync's failure, and
  // returns the sync's status.
  using CompleteFn = absl::AnyInvocable<absl::Status(const Asked&)>;
  // A callback for each sync that is still pending when the PendingSyncs is destroyed.
  using DropFn = absl::AnyInvocable<void(const Asked&)>;

  PendingSyncs(EventQueue* queue, ActorId actor, CompleteFn complete, DropFn drop = nullptr);
  ~PendingSyncs();
  PendingSyncs(const PendingSyncs&) = delete;
  PendingSyncs& operator=(const PendingSyncs&) = delete;

  // Schedules a sync to complete at `at`, or after the previous sync if that is later. `done` then
  // receives its status.
  void Add(Instant at, const Asked& asked, Done done);
  // Completes a sync at once, ahead of the pending ones, and returns its status.
  absl::Status CompleteNow(const Asked& asked) { return complete_(asked); }

 private:
  struct Pending {
    TimerId event;
    Asked asked;
    Done done;
  };
  void RunFirst();

  EventQueue* const queue_;
  const ActorId actor_;
  CompleteFn complete_;
  DropFn drop_;
  Instant last_;
  std::vector<Pending> pending_;  // the unfinished syncs, oldest first; rarely more than one
};

// The journal of a disk with DiskProfile::kExt4: one sequence of all changes to names and file
// sizes, of which a power cut keeps a prefix. sim/lib/disk/README.md lists the guarantees that
// follow from it.
class Ext4Journal {
 public:
  enum class Change : uint8_t {
    kName,        // the file was created, renamed or removed
    kAppend,      // a write made the file longer
    kTruncation,  // the size of the file was set
    kAllocation,  // the file's new pages were given blocks and written (auto_da_alloc)
  };

  // `directory` must outlive the journal.
  explicit Ext4Journal(SimDirectory* directory) : directory_(directory) {}

  // Records a change that has just been made to `file`.
  void Add(Change change, SimDirectory::FilePtr file);
  // Returns the position after the last change.
  uint64_t end() const { return first_ + entries_.size(); }
  // Returns the position after the last change of `file`, or 0 if all its changes are committed.
  uint64_t EndOf(const SimDiskFile& file) const;
  // Commits the changes before the position `upto`.
  void Commit(uint64_t upto);
  // Simulates a power loss: commits a random prefix and drops the rest. Counts the changes of names
  // in `*fates`. Call this before the directory and the files crash.
  void Crash(RandomStream& stream, NameFates* fates);

 private:
  struct Entry {
    Change change;
    SimDirectory::FilePtr file;
    // The next operation number after the change: the directory's for kName, otherwise the file's.
    uint64_t upto;
  };

  SimDirectory* const directory_;
  uint64_t first_ = 0;  // the position of entries_[0]
  std::deque<Entry> entries_;
};

}  // namespace paxsim

#endif  // PAXSIM_DETAIL_SIM_DISK_SYNCS_H_
