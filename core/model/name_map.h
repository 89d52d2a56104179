// A hash map for looking up commands by name, in upper or lower case, without copying the name.
#ifndef PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
#define PAXOSSTORE_CORE_MODEL_NAME_MAP_H_

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/ascii.h"
#include "core/base/check.h"

namespace paxosstore::model {

template <typename T>
class NameMap {
 public:
  // Adds `row` under its `name`. REQUIRES: `row` outlives the map.
  void Add(const T& row) {
    by_name_.emplace(row.name, &row);
    CHECK(!row.name.empty() && row.name.size() < initials_.size());
    initials_[row.name.size()] |= InitialBit(row.name);
  }
  // Returns null if there is no such name. A client may send a name of any length, so a long one is
  // not read.
  const T* Find(std::string_view name) const {
    if (name.empty() || name.size() >= initials_.size() ||
        (initials_[name.size()] & InitialBit(name)) == 0)
      return nullptr;
    const auto found = by_name_.find(name);
    return found == by_name_.end() ? nullptr : found->second;
  }

 private:
  // The low five bits of a letter are the same in upper and lower case.
  static uint32_t InitialBit(std::string_view name) { return uint32_t{1} << (name.front() & 31); }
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
  // For each length, the first letters of the names. Most failing lookups end here, which matters
  // because every data command is first looked up among the server commands.
  std::array<uint32_t, 64> initials_ = {};
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_NAME_MAP_H_
