// A hash map for looking up commands by name, in upper or lower case, without copying the name.
#ifndef PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
#define PAXOSSTORE_CORE_MODEL_NAME_MAP_H_

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"

namespace paxosstore::model {

template <typename T>
class NameMap {
 public:
  // Adds `row` under its `name`. REQUIRES: `row` outlives the map.
  void Add(const T& row) {
    by_name_.emplace(row.name, &row);
    longest_ = std::max(longest_, row.name.size());
  }
  // Returns null if there is no such name. A client may send a name of any length, so a long one is
  // not read.
  const T* Find(std::string_view name) const {
    if (name.size() > longest_) return nullptr;
    const auto found = by_name_.find(name);
    return found == by_name_.end() ? nullptr : found->second;
  }

 private:
  static char Lower(char c) { return absl::ascii_tolower(static_cast<unsigned char>(c)); }

  // The hash is FNV-1a. Clients cannot add names, so it need not resist attacks.
  struct Hash {
    size_t operator()(std::string_view name) const {
      uint64_t hash = 0xcbf29ce484222325;
      for (const char c : name) hash = (hash ^ static_cast<uint8_t>(Lower(c))) * 0x100000001b3;
      return hash;
    }
  };
  struct Equal {
    bool operator()(std::string_view a, std::string_view b) const {
      return std::ranges::equal(a, b, [](char x, char y) { return Lower(x) == Lower(y); });
    }
  };

  absl::flat_hash_map<std::string_view, const T*, Hash, Equal> by_name_;
  size_t longest_ = 0;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
