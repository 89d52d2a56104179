// All objects of an engine, in memory, in the order of their names: the newest meta record and the
// range deletions of each. An object takes about 150 bytes plus its name. A start reads this from
// the meta tables.
#ifndef PAXOSSTORE_STORAGE_LSM_OBJECT_DIRECTORY_H_
#define PAXOSSTORE_STORAGE_LSM_OBJECT_DIRECTORY_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/btree_set.h"
#include "core/base/ids.h"
#include "core/base/threshold.h"
#include "storage/lsm/key.h"
#include "storage/lsm/retention.h"

namespace paxosstore::storage::lsm {

// What an LSM-tree knows about a whole object. It is the last record of each batch. The newest one
// of each object is in memory.
struct ObjectMeta {
  // Records of older batches do not count, because the object was created, cleared or dropped in
  // this batch.
  BatchSeq cleared;
  EntryId applied;       // 0: an import is in progress
  EntryId known_since;   // deletions after this entry are known
  std::string progress;  // of the import
  friend bool operator==(const ObjectMeta&, const ObjectMeta&) = default;
};
std::string Encode(const ObjectMeta& meta);
// False if malformed.
bool DecodeObjectMeta(std::string_view bytes, ObjectMeta& meta);

// Deletes the elements of older batches with from <= name < to (empty: to the end).
struct RangeDelete {
  std::string from;
  std::string to;
  BatchSeq seq;
  uint32_t index = 0;  // among those of its batch
  bool Covers(std::string_view name, BatchSeq record) const {
    return record < seq && from <= name && (to.empty() || name < to);
  }
  friend bool operator==(const RangeDelete&, const RangeDelete&) = default;
};
std::string EncodeRange(std::string_view from, std::string_view to);
// False if malformed. Does not set `seq` and `index`, because they are in the key.
bool DecodeRange(std::string_view bytes, RangeDelete& range);

using RangeDeletes = std::vector<RangeDelete>;  // oldest first
// For one object. If it has more, the engine rewrites tables to remove them.
inline constexpr auto kRangesKept = THRESHOLD(kLsmRanges, size_t{16});

struct DirectoryEntry {
  ObjectMeta meta;
  // The object was dropped. It stays here until that is durable, so that its records do not count
  // as garbage before.
  bool dropped = false;
  BatchSeq last;  // its newest batch
  // meta.known_since as of the newest durable batch. A crash may go back to this.
  EntryId durable_known_since;
  Retention retention;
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
