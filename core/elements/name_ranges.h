// A set of element names, stored as ranges that neither overlap nor touch.
#ifndef PAXOSSTORE_CORE_ELEMENTS_NAME_RANGES_H_
#define PAXOSSTORE_CORE_ELEMENTS_NAME_RANGES_H_

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "absl/container/btree_map.h"

namespace paxosstore {

class NameRanges {
 public:
  // Maps the start of each range (inclusive) to its end (exclusive). An empty end means that the
  // range has no upper bound.
  using Map = absl::btree_map<std::string, std::string, std::less<>>;

  // Adds the names with from <= name < to. Ranges that overlap or touch become one.
  void Add(std::string from, std::string to);
  // Removes one name, which may split its range.
  void Remove(std::string_view name);
  // Returns the range that contains `name`, or null. The result is valid until the next change.
  const Map::value_type* Find(std::string_view name) const;

  const Map& all() const { return ranges_; }
  bool empty() const { return ranges_.empty(); }
  // Returns the approximate memory usage of the ranges, in bytes.
  uint64_t bytes() const { return bytes_; }
  friend bool operator==(const NameRanges&, const NameRanges&) = default;

 private:
  void Insert(std::string from, std::string to);
  Map::iterator Erase(Map::iterator range);

  Map ranges_;
  uint64_t bytes_ = 0;
};

// Returns whether `name` lies before the upper end `to`. An empty end is beyond every name.
inline bool IsBeforeEnd(std::string_view name, std::string_view to) {
  return to.empty() || name < to;
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_NAME_RANGES_H_
