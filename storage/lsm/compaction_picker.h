// Decides which tables to merge next. It only looks at a version, and changes nothing but its own
// positions.
#ifndef PAXOSSTORE_STORAGE_LSM_COMPACTION_PICKER_H_
#define PAXOSSTORE_STORAGE_LSM_COMPACTION_PICKER_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "storage/lsm/options.h"
#include "storage/lsm/version.h"

namespace paxosstore::storage::lsm {

struct Compaction {
  Family family = Family::kElements;
  uint32_t output_level = 0;
  std::vector<TablePtr> upper;  // of the level above (level 0: the newest first)
  std::vector<TablePtr> lower;  // of the output level, in the order of their keys
};

// When the disk is nearly full: whether this number of newer records may have made too much of the
// lowest level garbage.
bool MayFreeRoom(const Version& version, uint64_t newer_records);

class CompactionPicker {
 public:
  explicit CompactionPicker(const LsmOptions& options) : options_(options) {}

  // Picks from the fullest level, relative to its limit; nullopt if no level is full. From level 0
  // it takes all tables, from any other level one table in turn.
  std::optional<Compaction> Pick(const Version& version);
  // Picks a merge that frees space: moves newer records down while they may make much of the lowest
  // level garbage. That level contains nearly all records. nullopt if there cannot be much garbage.
  std::optional<Compaction> PickForRoom(const Version& version);
  // Picks one table of `family` for which `stale` is true, to rewrite it in its level. From level 0
  // it takes all tables.
  std::optional<Compaction> PickStale(const Version& version, Family family,
                                      absl::FunctionRef<bool(const TableInfo&)> stale) const;

  // In thousandths of the level's limit.
  uint64_t Fullness(const Version& version, Family family, uint32_t level) const;

 private:
  Compaction FromLevel0(const Version& version, Family family) const;
  Compaction FromLevel(const Version& version, Family family, uint32_t level);

  const LsmOptions options_;
  // The last key that was compacted. The next table is the first one after it.
  std::array<std::array<std::string, kLevels>, kFamilies> last_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_COMPACTION_PICKER_H_
