// A hash map for looking up commands by name, in upper or lower case, without copying the name.
#ifndef PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
#define PAXOSSTORE_CORE_MODEL_NAME_MAP_H_

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>
#include <vector>

#include "absl/strings/ascii.h"
#include "core/base/check.h"

namespace paxosstore::model {

template <typename T>
class NameMap {
 public:
  // Adds `row` under its `name`. REQUIRES: `row` outlives the map, and its name is in lower case.
  void Add(const T& row) {
    CHECK(!row.name.empty() && std::ranges::equal(row.name, row.name, {}, Lower));
    buckets_[BucketOf(row.name)].push_back(&row);
  }
  // Returns null if there is no such name. A client may send a name of any length, so a long one is
  // not read.
  const T* Find(std::string_view name) const {
    if (name.empty()) return nullptr;
    for (const T* row : buckets_[BucketOf(name)]) {
      if (row->name.size() != name.size()) continue;
      size_t same = 0;
      while (same < name.size() && Lower(name[same]) == row->name[same]) ++same;
      if (same == name.size()) return row;
    }
    return nullptr;
  }

 private:
  static char Lower(char c) { return absl::ascii_tolower(static_cast<unsigned char>(c)); }

  // The hash uses the length, and the low five bits of the first and the last letter, which are the
  // same in upper and lower case. Clients cannot add names, so it need not resist attacks.
  size_t BucketOf(std::string_view name) const {
    const auto letters = static_cast<size_t>((name.front() & 31) * 32 + (name.back() & 31));
    return (letters + name.size() * 97) % buckets_.size();
  }

  std::array<std::vector<const T*>, 1024> buckets_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
