#include "core/elements/name_ranges.h"

#include <iterator>
#include <utility>

namespace paxosstore {
namespace {

uint64_t RangeBytes(const NameRanges::Map::value_type& range) {
  return sizeof(range) + range.first.size() + range.second.size();
}

}  // namespace

void NameRanges::Add(std::string from, std::string to) {
  auto it = ranges_.upper_bound(from);
  if (it != ranges_.begin()) {
    const auto before = std::prev(it);
    if (before->second.empty() || before->second >= from) it = before;
  }
  while (it != ranges_.end() && (to.empty() || it->first <= to)) {
    if (it->first < from) from = it->first;
    if (!to.empty() && IsBeforeEnd(to, it->second)) to = it->second;
    it = Erase(it);
  }
  Insert(std::move(from), std::move(to));
}

void NameRanges::Remove(std::string_view name) {
  const Map::value_type* const range = Find(name);
  if (range == nullptr) return;
  std::string from = range->first, to = range->second;
  Erase(ranges_.find(from));
  if (from < name) Insert(std::move(from), std::string(name));
  std::string next = std::string(name) + '\0';
  if (IsBeforeEnd(next, to)) Insert(std::move(next), std::move(to));
}

const NameRanges::Map::value_type* NameRanges::Find(std::string_view name) const {
  const auto behind = ranges_.upper_bound(name);
  if (behind == ranges_.begin()) return nullptr;
  const auto range = std::prev(behind);
  return IsBeforeEnd(name, range->second) ? &*range : nullptr;
}

void NameRanges::Insert(std::string from, std::string to) {
  bytes_ += RangeBytes(*ranges_.emplace(std::move(from), std::move(to)).first);
}

NameRanges::Map::iterator NameRanges::Erase(Map::iterator range) {
  bytes_ -= RangeBytes(*range);
  return ranges_.erase(range);
}

}  // namespace paxosstore
