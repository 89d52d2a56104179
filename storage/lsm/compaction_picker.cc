#include "storage/lsm/compaction_picker.h"

#include <algorithm>

#include "core/base/buggify.h"
#include "core/base/check.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr uint64_t kFull = 1000;
constexpr uint64_t kGarbageWhenShort = 10;  // in percent
constexpr uint64_t kGrowth = 10;            // of a level's size over that of the one above

// The tables of `level` that overlap any of `tables`, from the smallest key to the largest.
std::vector<TablePtr> Below(const Version& version, Family family, uint32_t level,
                            const std::vector<TablePtr>& tables) {
  std::string smallest = tables.front()->info().smallest;
  std::string largest = tables.front()->info().largest;
  for (const TablePtr& table : tables) {
    smallest = std::min(smallest, table->info().smallest);
    largest = std::max(largest, table->info().largest);
  }
  largest.push_back('\0');  // the end is not included
  return version.Overlapping(family, level, smallest, largest);
}

}  // namespace

bool MayFreeRoom(const Version& version, uint64_t newer_records) {
  return newer_records * 100 > version.lowest_records() * kGarbageWhenShort;
}

uint64_t CompactionPicker::Fullness(const Version& version, Family family, uint32_t level) const {
  if (level == 0) {
    const uint64_t tables = version.level(family, 0).size();
    if (tables > 0 && BUGGIFY(kLsmCompactAtOnce)) return kFull;
    return tables * kFull / std::max(options_.level0_tables, 1u);
  }
  uint64_t full = std::max<uint64_t>(options_.level1_bytes, 1);
  for (uint32_t i = 1; i < level; ++i) full *= kGrowth;
  return version.LevelBytes(family, level) * kFull / full;
}

std::optional<Compaction> CompactionPicker::Pick(const Version& version) {
  uint64_t fullest = kFull - 1;
  Family family = Family::kMeta;
  uint32_t level = 0;
  for (const Family candidate : {Family::kMeta, Family::kElements}) {
    for (uint32_t i = 0; i + 1 < kLevels; ++i) {  // the last one has no limit
      const uint64_t fullness = Fullness(version, candidate, i);
      if (fullness <= fullest) continue;
      fullest = fullness;
      family = candidate;
      level = i;
    }
  }
  if (fullest < kFull) return std::nullopt;
  return level == 0 ? FromLevel0(version, family) : FromLevel(version, family, level);
}

Compaction CompactionPicker::FromLevel0(const Version& version, Family family) const {
  Compaction picked;
  picked.family = family;
  picked.output_level = 1;
  picked.upper = version.level(family, 0);
  picked.lower = Below(version, family, 1, picked.upper);
  return picked;
}

Compaction CompactionPicker::FromLevel(const Version& version, Family family, uint32_t level) {
  const Version::Level& tables = version.level(family, level);
  CHECK(!tables.empty());
  std::string& last = last_[static_cast<size_t>(family)][level];
  auto it = std::find_if(tables.begin(), tables.end(),
                         [&](const TablePtr& table) { return table->info().largest > last; });
  if (it == tables.end()) it = tables.begin();
  last = (*it)->info().largest;
  Compaction picked;
  picked.family = family;
  picked.output_level = level + 1;
  picked.upper = {*it};
  picked.lower = Below(version, family, level + 1, picked.upper);
  return picked;
}

std::optional<Compaction> CompactionPicker::PickForRoom(const Version& version) {
  uint64_t newer = 0;
  uint32_t from = version.lowest();
  for (uint32_t level = version.lowest(); level-- > 0;) {
    const uint64_t records = version.LevelRecords(Family::kElements, level);
    newer += records;
    if (records > 0) from = level;
  }
  if (!MayFreeRoom(version, newer)) return std::nullopt;
  return from == 0 ? FromLevel0(version, Family::kElements)
                   : FromLevel(version, Family::kElements, from);
}

std::optional<Compaction> CompactionPicker::PickStale(
    const Version& version, Family family, absl::FunctionRef<bool(const TableInfo&)> stale) const {
  // Level 0 comes last: its merge needs the most room.
  for (uint32_t level = kLevels; level-- > 0;) {
    for (const TablePtr& table : version.level(family, level)) {
      if (!stale(table->info())) continue;
      if (level == 0) return FromLevel0(version, family);
      Compaction picked;
      picked.family = family;
      picked.output_level = level;
      picked.lower = {table};
      return picked;
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::storage::lsm
