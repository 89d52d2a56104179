// The journal of a disk with DiskProfile::kExt4: one sequence of all changes to names and file
// sizes, of which a power cut keeps a prefix. README.md lists the guarantees that follow from it.
#ifndef PAXOSSTORE_SIM_LIB_DISK_EXT4_JOURNAL_H_
#define PAXOSSTORE_SIM_LIB_DISK_EXT4_JOURNAL_H_

#include <cstdint>
#include <deque>

#include "sim/lib/disk/sim_disk_directory.h"
#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_EXT4_JOURNAL_H_
