#include "storage/lsm/version.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"

namespace paxosstore::storage::lsm {
namespace {

constexpr uint64_t kReservedMax = 64;

}  // namespace

std::string Encode(const VersionEdit& edit) {
  std::string out;
  PutVarint(out, edit.next_file.value());
  PutVarint(out, edit.last.value());
  PutVarint(out, edit.removed.size());
  for (const FileNumber number : edit.removed) PutVarint(out, number.value());
  PutVarint(out, edit.added.size());
  for (const PlacedTable& table : edit.added) {
    PutVarint(out, table.level);
    AppendTableInfo(table.info, out);
  }
  return out;
}

bool DecodeVersionEdit(std::string_view bytes, VersionEdit& edit) {
  Decoder in(bytes);
  edit.next_file = FileNumber(in.Varint());
  edit.last = BatchSeq(in.Varint());
  const uint64_t removed = in.Varint();
  edit.removed.reserve(std::min(removed, kReservedMax));  // a claim, so far
  for (uint64_t i = 0; i < removed && in.ok(); ++i) edit.removed.emplace_back(in.Varint());
  const uint64_t added = in.Varint();
  for (uint64_t i = 0; i < added && in.ok(); ++i) {
    PlacedTable table;
    const uint64_t level = in.Varint();
    if (level >= kLevels || !DecodeTableInfo(in, table.info)) return false;
    table.level = static_cast<uint32_t>(level);
    edit.added.push_back(std::move(table));
  }
  return in.Finished();
}

bool TableSet::Apply(const VersionEdit& edit) {
  for (const FileNumber number : edit.removed) {
    if (!tables.contains(number)) return false;
  }
  for (const PlacedTable& table : edit.added) {
    const FileNumber number = table.info.number;
    if (number >= edit.next_file || tables.contains(number)) return false;
  }
  for (const FileNumber number : edit.removed) tables.erase(number);
  for (const PlacedTable& table : edit.added) tables.emplace(table.info.number, table);
  next_file = std::max(next_file, edit.next_file);
  last = std::max(last, edit.last);
  return true;
}

VersionEdit TableSet::AsEdit() const {
  VersionEdit edit;
  for (const auto& [number, table] : tables) edit.added.push_back(table);
  edit.next_file = next_file;
  edit.last = last;
  return edit;
}

std::shared_ptr<const Version> Version::Make(const TableSet& tables, const Version* before,
                                             std::vector<FileNumber>* released) {
  absl::btree_map<FileNumber, TablePtr> kept;
  if (before != nullptr) {
    before->ForEach([&](uint32_t, const TablePtr& table) {
      const auto it = tables.tables.find(table->info().number);
      it == tables.tables.end() ? table->MakeObsolete()
                                : static_cast<void>(kept.emplace(it->first, table));
    });
  }
  auto version = std::make_shared<Version>();
  for (const auto& [number, placed] : tables.tables) {
    TablePtr& table = kept[number];
    if (table == nullptr) table = std::make_shared<SSTable>(placed.info, released);
    version->levels_[static_cast<size_t>(placed.info.family)][placed.level].push_back(table);
  }
  for (auto& levels : version->levels_) {
    std::reverse(levels[0].begin(), levels[0].end());  // greater numbers are newer
    for (uint32_t i = 1; i < kLevels; ++i) {
      std::sort(levels[i].begin(), levels[i].end(), [](const TablePtr& a, const TablePtr& b) {
        return a->info().smallest < b->info().smallest;
      });
    }
  }
  for (uint32_t i = 0; i < kLevels; ++i) {
    if (!version->level(Family::kElements, i).empty()) version->lowest_ = i;
  }
  version->lowest_records_ = version->LevelRecords(Family::kElements, version->lowest_);
  return version;
}

std::vector<TablePtr> Version::Overlapping(Family family, uint32_t level, std::string_view from,
                                           std::string_view to) const {
  const Level& all = this->level(family, level);
  auto it = all.begin();
  if (level > 0) {
    it = std::lower_bound(all.begin(), all.end(), from, [](const TablePtr& table, auto key) {
      return table->info().largest < key;
    });
  }
  std::vector<TablePtr> found;
  for (; it != all.end(); ++it) {
    if ((*it)->info().Overlaps(from, to)) {
      found.push_back(*it);
    } else if (level > 0) {
      break;
    }
  }
  return found;
}

uint64_t Version::LevelBytes(Family family, uint32_t level) const {
  uint64_t bytes = 0;
  for (const TablePtr& table : this->level(family, level)) bytes += table->info().bytes;
  return bytes;
}

uint64_t Version::LevelRecords(Family family, uint32_t level) const {
  uint64_t records = 0;
  for (const TablePtr& table : this->level(family, level)) records += table->info().records;
  return records;
}

void Version::ForEach(absl::FunctionRef<void(uint32_t level, const TablePtr& table)> visit) const {
  for (const auto& levels : levels_) {
    for (uint32_t i = 0; i < kLevels; ++i) {
      for (const TablePtr& table : levels[i]) visit(i, table);
    }
  }
}

}  // namespace paxosstore::storage::lsm
