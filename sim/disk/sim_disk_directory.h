// The names of a simulated disk: those in the cache, those on the platter, and the operations
// between the two. Renames are atomic: after a crash a renamed file has either its old or its new
// name.
#ifndef PAXOSSTORE_SIM_DISK_SIM_DISK_DIRECTORY_H_
#define PAXOSSTORE_SIM_DISK_SIM_DISK_DIRECTORY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/disk/sim_disk_file.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// The effect of crashes on unsynced creations, renames and removals.
struct NameFates {
  uint64_t kept = 0;
  uint64_t lost = 0;
};

class SimDirectory {
 public:
  using FilePtr = std::shared_ptr<SimDiskFile>;
  using Names = std::map<std::string, FilePtr, std::less<>>;

  // Returns the file with this name in the cache, or nullptr.
  FilePtr Find(std::string_view name) const;
  // REQUIRES: no file has this name.
  FilePtr Create(std::string_view name);
  // Returns false if `from` does not exist.
  bool Rename(std::string_view from, std::string_view to);
  // Returns false if `name` does not exist.
  bool Remove(std::string_view name);

  const Names& cached() const { return cached_; }
  const Names& durable() const { return durable_; }

  // The number of the next operation. A sync that is called now covers all earlier ones.
  uint64_t next_operation() const { return first_ + operations_.size(); }
  void Commit(uint64_t upto);
  // Returns the names on the platter after a crash that keeps the unsynced operations for which
  // `survives` returns true. `survives` is called once per operation, in order.
  Names NamesAfterCrash(absl::FunctionRef<bool(std::string_view name)> survives) const;
  // Each unsynced operation survives or not. Then the cache equals the platter.
  void Crash(RandomStream& stream, NameFates* fates);
  void Clear();
  // Replaces all names with `names` and makes them durable.
  void Reset(Names names);

 private:
  enum class OpKind : uint8_t { kCreate, kRename, kRemove };
  struct Operation {
    OpKind kind;
    std::string name;  // kRename: the new name
    FilePtr file;
  };

  static void Apply(const Operation& op, Names* names);

  Names cached_;
  Names durable_;
  uint64_t first_ = 0;  // number of operations_[0]
  std::vector<Operation> operations_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_DISK_SIM_DISK_DIRECTORY_H_
