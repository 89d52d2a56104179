// The list of tables: two trees of levels. A version never changes; an edit produces the next
// version.
//
// Tables in level 0 may overlap. Each comes from one flush, and the newest is first. In every other
// level the tables are in the order of their keys and do not overlap. A table has at most one
// record of a key. The record in a level is newer than those in the levels below.
#ifndef PAXOSSTORE_STORAGE_LSM_VERSION_H_
#define PAXOSSTORE_STORAGE_LSM_VERSION_H_

#include <array>
#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/functional/function_ref.h"
#include "storage/lsm/key.h"
#include "storage/lsm/sstable.h"
#include "storage/lsm/table_info.h"

namespace paxosstore::storage::lsm {

inline constexpr uint32_t kLevels = 7;

// A table and where it is.
struct PlacedTable {
  uint32_t level = 0;
  TableInfo info;
  friend bool operator==(const PlacedTable&, const PlacedTable&) = default;
};

// The difference between one version and the next. The manifest records it.
struct VersionEdit {
  std::vector<FileNumber> removed;
  std::vector<PlacedTable> added;
  FileNumber next_file;  // greater than the number of every file
  BatchSeq last;         // the newest durable batch
  friend bool operator==(const VersionEdit&, const VersionEdit&) = default;
};
std::string Encode(const VersionEdit& edit);
// False if malformed.
bool DecodeVersionEdit(std::string_view bytes, VersionEdit& edit);

// A version without its files: the result of reading a manifest.
struct TableSet {
  absl::btree_map<FileNumber, PlacedTable> tables;
  FileNumber next_file{1};
  BatchSeq last;
  // False if the edit does not fit: it removes a table that is not there, or adds one that is. Then
  // nothing changes.
  bool Apply(const VersionEdit& edit);
  // The edit that turns an empty set into this one.
  VersionEdit AsEdit() const;
  friend bool operator==(const TableSet&, const TableSet&) = default;
};

class Version {
 public:
  using Level = std::vector<TablePtr>;

  const Level& level(Family family, uint32_t level) const {
    return levels_[static_cast<size_t>(family)][level];
  }
  // Uses the tables of `before` that are still in `tables`. The others become obsolete.
  static std::shared_ptr<const Version> Make(const TableSet& tables, const Version* before,
                                             std::vector<FileNumber>* released);

  // The tables of a level with a key in [from, to).
  std::vector<TablePtr> Overlapping(Family family, uint32_t level, std::string_view from,
                                    std::string_view to) const;
  uint64_t LevelBytes(Family family, uint32_t level) const;
  uint64_t LevelRecords(Family family, uint32_t level) const;
  void ForEach(absl::FunctionRef<void(uint32_t level, const TablePtr& table)> visit) const;

  // The lowest level that has elements, and the number of its elements.
  uint32_t lowest() const { return lowest_; }
  uint64_t lowest_records() const { return lowest_records_; }
  void CheckInvariants() const;

 private:
  uint32_t lowest_ = 0;
  uint64_t lowest_records_ = 0;
  std::array<std::array<Level, kLevels>, kFamilies> levels_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_VERSION_H_
