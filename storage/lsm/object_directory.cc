#include "storage/lsm/object_directory.h"

#include <utility>

namespace paxosstore::storage::lsm {
namespace {

void SetMember(ObjectDirectory::Names& names, std::string_view object, bool member) {
  const auto it = names.find(object);
  if (member && it == names.end()) names.emplace(object);
  if (!member && it != names.end()) names.erase(it);
}

}  // namespace

const DirectoryEntry* ObjectDirectory::FindEvenDropped(std::string_view object) const {
  const auto it = map_.find(object);
  return it == map_.end() ? nullptr : &it->second;
}

const DirectoryEntry* ObjectDirectory::Find(std::string_view object) const {
  const DirectoryEntry* state = FindEvenDropped(object);
  return state == nullptr || state->dropped ? nullptr : state;
}

DirectoryEntry& ObjectDirectory::Change(std::string_view object) {
  auto it = map_.find(object);
  if (it == map_.end()) {
    it = map_.emplace(std::string(object), DirectoryEntry()).first;
    it->second.dropped = true;
  }
  return it->second;
}

void ObjectDirectory::Erase(std::string_view object) {
  if (const auto it = map_.find(object); it != map_.end()) map_.erase(it);
  SetMember(with_ranges_, object, false);
  SetMember(with_many_ranges_, object, false);
}

// Views go on with the list that they hold.
void ObjectDirectory::AddRange(std::string_view object, RangeDelete range) {
  DirectoryEntry& state = Change(object);
  RangeDeletes ranges = state.ranges == nullptr ? RangeDeletes() : *state.ranges;
  ranges.push_back(std::move(range));
  SetRanges(object, std::move(ranges));
}

void ObjectDirectory::SetRanges(std::string_view object, RangeDeletes ranges) {
  SetMember(with_ranges_, object, !ranges.empty());
  SetMember(with_many_ranges_, object, ranges.size() > kRangesKept);
  Change(object).ranges =
      ranges.empty() ? nullptr : std::make_shared<const RangeDeletes>(std::move(ranges));
}

}  // namespace paxosstore::storage::lsm
