// All objects of an engine, in memory, in the order of their names: the newest meta record and the
// range deletions of each. An object takes about 150 bytes plus its name. A start reads this from
// the meta tables.
#ifndef PAXOSSTORE_STORAGE_LSM_OBJECT_DIRECTORY_H_
#define PAXOSSTORE_STORAGE_LSM_OBJECT_DIRECTORY_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "storage/lsm/object_meta.h"

namespace paxosstore::storage::lsm {

using RangeDeletes = std::vector<RangeDelete>;  // oldest first
// For one object. If it has more, the engine rewrites tables to remove them.
inline constexpr size_t kRangesKept = 16;

struct DirectoryEntry {
  ObjectMeta meta;
  // The object was dropped. It stays here until that is durable, so that its records do not count
  // as garbage before.
  bool dropped = false;
  BatchSeq last;  // its newest batch
  // meta.known_since as of the newest durable batch. A crash may go back to this.
  EntryId durable_known_since;
  std::shared_ptr<const RangeDeletes> ranges;  // null: none
};

class ObjectDirectory {
 public:
  using Map = absl::btree_map<std::string, DirectoryEntry, std::less<>>;

  // Null if the object does not exist or was dropped.
  const DirectoryEntry* Find(std::string_view object) const;
  // Returns dropped objects too.
  const DirectoryEntry* FindEvenDropped(std::string_view object) const;
  // The state, to be changed. If there is none, adds one that is marked as dropped.
  DirectoryEntry& Change(std::string_view object);
  void Erase(std::string_view object);

  void AddRange(std::string_view object, RangeDelete range);
  void SetRanges(std::string_view object, RangeDeletes ranges);
  using Names = absl::btree_set<std::string, std::less<>>;
  // The objects that have range deletions, and those that have more than kRangesKept.
  const Names& with_ranges() const { return with_ranges_; }
  const Names& with_many_ranges() const { return with_many_ranges_; }

  const Map& all() const { return map_; }

 private:
  Map map_;
  Names with_ranges_;
  Names with_many_ranges_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_OBJECT_DIRECTORY_H_
