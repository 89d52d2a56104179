#include "core/model/sorted_sets/rank_index.h"

#include <algorithm>
#include <bit>
#include <vector>

#include "core/base/codec.h"
#include "core/base/imports.h"
#include "core/base/threshold.h"
#include "core/elements/element_batch.h"

namespace paxosstore::model {
namespace {

constexpr uint32_t kLevelsMax = 12;
constexpr auto kBitsOfLevel = THRESHOLD(kRankLevelBits, uint32_t{5});
constexpr size_t kMarkerPrefixBytes = 2;  // the kind and the level

// Returns the highest marker level of an element. Stored data depends on this function, so it must
// not change.
uint32_t LevelOf(std::string_view position) {
  const int zeros = std::countr_zero(MixSeed(HashOfName(position)));
  const uint32_t level = std::min(kLevelsMax, static_cast<uint32_t>(zeros) / kBitsOfLevel);
  (void)CROSSES(kRankLevelBits, level > 1);
  return level;
}

uint64_t CountIn(std::string_view value) {
  Decoder in(value);
  return in.Varint();
}

}  // namespace

bool AreRankLevels(std::string_view bytes) {
  return bytes.empty() ||
         (bytes.size() == 1 && bytes[0] > 0 && bytes[0] <= static_cast<char>(kLevelsMax));
}

// Returns the name of a marker or, for level 0, of the element itself.
std::string RankIndex::NameOf(uint32_t level, std::string_view position) const {
  std::string name(1, level == 0 ? elements_ : markers_);
  if (level > 0) name += static_cast<char>(level);
  return name.append(position);
}

RankIndex::Marker RankIndex::LastBefore(uint32_t level, std::string_view position) const {
  const std::string from = NameOf(level, {}), to = NameOf(level, position);
  Marker found;
  items_.Scan({.from = from, .to = to, .reverse = true},
              [&](std::string_view name, std::string_view value) {
                found = {std::string(name.substr(from.size())), CountIn(value)};
                return false;
              });
  return found;
}

uint64_t RankIndex::CountBetween(uint32_t level, std::string_view from, std::string_view to) const {
  uint64_t count = 0;
  items_.Scan({.from = NameOf(level, from), .to = NameOf(level, to)},
              [&](std::string_view, std::string_view value) {
                count += level == 0 ? 1 : CountIn(value);
                return true;
              });
  return count;
}

void RankIndex::Put(uint32_t level, std::string_view position, uint64_t count) {
  std::string value;
  PutVarint(value, count);
  items_.Put(NameOf(level, position), std::move(value), /*is_new=*/false);
}

void RankIndex::Added(std::string_view position, uint64_t size) {
  const uint32_t own = LevelOf(position);
  // `before` counts the elements between `reached`, a marker of the level below, and `position`.
  std::string reached(position);
  uint64_t before = 0;
  for (uint32_t level = 1; level <= std::max(levels_, own); ++level) {
    // On a new level, the sentinel marker initially covers all other elements.
    const Marker marker = level > levels_ ? Marker{"", size - 1} : LastBefore(level, position);
    if (level > own) {
      Put(level, marker.position, marker.count + 1);
      continue;
    }
    before += CountBetween(level - 1, marker.position, reached);
    reached = marker.position;
    Put(level, marker.position, before);
    Put(level, position, marker.count + 1 - before);
  }
  levels_ = std::max(levels_, own);
}

// On each level, the marker before the removed elements takes over the counts of their markers.
void RankIndex::Removed(std::span<const std::string> names) {
  std::vector<std::string_view> marked;
  for (const std::string_view name : names) {
    SpendOnCopy(name.size());
    if (LevelOf(name.substr(1)) > 0) marked.push_back(name.substr(1));
  }
  for (uint32_t level = 1; level <= levels_; ++level) {
    Marker before = LastBefore(level, std::string_view(names.front()).substr(1));
    std::vector<std::string> markers;
    for (const std::string_view position : marked) {
      markers.push_back(NameOf(level, position));
      before.count += CountIn(items_.Get(markers.back()).value_or(""));
    }
    items_.RemoveRun(markers, /*counts=*/false);
    Put(level, before.position, before.count - names.size());
    std::erase_if(marked, [level](std::string_view one) { return LevelOf(one) == level; });
  }
}

uint64_t RankIndex::RankOf(std::string_view position) const {
  uint64_t rank = 0;
  std::string reached;
  for (uint32_t level = levels_; level > 0; --level) {
    // `count` is the number of elements from `reached` to the next marker.
    uint64_t count = 0;
    const std::string from = NameOf(level, reached);
    const std::string to = NameOf(level, position) + '\0';
    items_.Scan({.from = from, .to = to}, [&](std::string_view name, std::string_view value) {
      rank += count;
      count = CountIn(value);
      reached = name.substr(kMarkerPrefixBytes);
      return true;
    });
  }
  return rank + CountBetween(0, reached, position);
}

std::string RankIndex::PositionAt(uint64_t rank) const {
  std::string reached;
  for (uint32_t level = levels_; level > 0; --level) {
    const std::string from = NameOf(level, reached), to = NameOf(level + 1, {});
    items_.Scan({.from = from, .to = to}, [&](std::string_view name, std::string_view value) {
      reached = name.substr(kMarkerPrefixBytes);
      const uint64_t count = CountIn(value);
      if (rank < count) return false;
      rank -= count;
      return true;
    });
  }
  std::string found;
  items_.Scan({.from = NameOf(0, reached), .to = {}}, [&](std::string_view name, std::string_view) {
    found = name.substr(1);
    return rank-- > 0;
  });
  return found;
}

}  // namespace paxosstore::model
