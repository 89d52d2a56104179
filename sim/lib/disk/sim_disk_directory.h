// The directory of a simulated disk: the file names in the page cache, the durable names (on the
// platter), and the unsynced operations between the two. Renames are atomic: after a crash a
// renamed file has either its old or its new name.
#ifndef PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_DIRECTORY_H_
#define PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_DIRECTORY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/lib/disk/sim_disk_file.h"
#include "sim/lib/kernel/sim_random.h"

namespace paxosstore::sim {

// Counts how many unsynced file creations, renames and removals were kept or lost in crashes.
struct NameFates {
  uint64_t kept = 0;
  uint64_t lost = 0;
};

// Returns the folder that holds `name`: "a/" for "a/b" and for the folder "a/b/", and "" for "a".
std::string_view FolderOf(std::string_view name);

class SimDirectory {
 public:
  using FilePtr = std::shared_ptr<SimDiskFile>;
  using Names = std::map<std::string, FilePtr, std::less<>>;

  // Returns the file with this name in the cache, or nullptr.
  FilePtr Find(std::string_view name) const;
  // Creates and returns an empty file. Its name is not durable until Commit. REQUIRES: no file has
  // this name.
  FilePtr Create(std::string_view name);
  // Renames a file, replacing any file named `to`. Returns false if `from` does not exist.
  bool Rename(std::string_view from, std::string_view to);
  // Removes the file `name`. Returns false if it does not exist.
  bool Remove(std::string_view name);

  const Names& cached() const { return cached_; }
  const Names& durable() const { return durable_; }

  // Returns the sequence number that the next creation, rename or removal will get. A sync that is
  // requested now covers all operations with lower numbers.
  uint64_t next_operation() const { return first_ + operations_.size(); }
  // Makes the operations with sequence numbers below `upto` durable.
  void Commit(uint64_t upto);
  // Like Commit, but only for the operations in `folder` (see FolderOf). A rename between two
  // folders belongs to both, and takes the earlier operations of both with it.
  void CommitFolder(std::string_view folder, uint64_t upto);
  // Erases the files and folders whose own folder a crash has lost.
  void DropOrphans();
  // Returns the files that would exist after a crash that keeps exactly the unsynced operations for
  // which `survives` returns true. `survives` is called once per operation, in order.
  Names NamesAfterCrash(absl::FunctionRef<bool(std::string_view name)> survives) const;
  // Simulates a power loss: randomly keeps or drops each unsynced creation, rename and removal, and
  // counts the outcomes in `*fates`. Afterwards only the durable names exist.
  void Crash(RandomStream& stream, NameFates* fates);
  // Drops the unsynced operations. Afterwards only the durable names exist.
  void DropUnsynced();
  void Clear();
  // Replaces all names with `names` and makes them durable.
  void Reset(Names names);

 private:
  enum class OpKind : uint8_t { kCreate, kRename, kRemove };
  struct Operation {
    OpKind kind;
    std::string name;  // the name that is created or removed; for kRename, the new name
    FilePtr file;
    std::string old_folder = {};  // for kRename, the folder of the old name
    bool committed = false;       // whether CommitFolder has made it durable
  };

  static void Apply(const Operation& op, Names* names);

  Names cached_;
  Names durable_;
  uint64_t first_ = 0;  // the sequence number of the oldest unsynced operation, operations_[0]
  std::vector<Operation> operations_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_DIRECTORY_H_
