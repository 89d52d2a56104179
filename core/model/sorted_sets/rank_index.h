// Finds the rank of an element in an ordered collection, and the element with a rank, without
// scanning all elements before it.
//
// One in 32 elements is a marker of level 1, one in 32 of these also of level 2, and so on. A hash
// of an element decides its levels, so the index depends only on what is in the collection. A
// marker stores how many elements there are from itself to the next marker of its level. Each level
// begins with a sentinel marker before the first element.
#ifndef PAXOSSTORE_CORE_MODEL_SORTED_SETS_RANK_INDEX_H_
#define PAXOSSTORE_CORE_MODEL_SORTED_SETS_RANK_INDEX_H_

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "core/model/collection.h"

namespace paxosstore::model {

class RankIndex {
 public:
  // Opens the index over those elements of `items` whose names begin with the byte `elements`. The
  // rest of such a name is the element's position (sort key). The index stores its own entries in
  // `items`, under names that begin with the byte `markers`. `levels` is the value of levels()
  // after the last change, or 0 for a new collection. `items` must outlive this object.
  RankIndex(Collection& items, char elements, char markers, uint32_t levels)
      : items_(items), elements_(elements), markers_(markers), levels_(levels) {}
  uint32_t levels() const { return levels_; }

  // Updates the index after the element with the sort key `position` was added. `size` is the
  // number of elements, including the new one.
  void Added(std::string_view position, uint64_t size);
  // Updates the index after the elements `names` were removed. REQUIRES: `names` is not empty and
  // in ascending order, and no other element lies between them.
  void Removed(std::span<const std::string> names);

  // Returns the number of elements that sort before the sort key `position`.
  uint64_t RankOf(std::string_view position) const;
  // Returns the position (sort key) of the element at the zero-based `rank`, or an empty string if
  // a read has failed. REQUIRES: there is an element with that rank.
  std::string PositionAt(uint64_t rank) const;

 private:
  struct Marker {
    std::string position;
    uint64_t count = 0;
  };
  std::string NameOf(uint32_t level, std::string_view position) const;
  Marker LastBefore(uint32_t level, std::string_view position) const;
  uint64_t CountBetween(uint32_t level, std::string_view from, std::string_view to) const;
  void Put(uint32_t level, std::string_view position, uint64_t count);

  Collection& items_;
  const char elements_, markers_;
  uint32_t levels_;
};

// Returns whether `bytes` is a valid encoding of the number of levels of a RankIndex: one byte, or
// the empty string for 0.
bool AreRankLevels(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SETS_RANK_INDEX_H_
