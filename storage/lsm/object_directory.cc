#include "storage/lsm/object_directory.h"

#include <utility>

#include "core/base/codec.h"

namespace paxosstore::storage::lsm {
namespace {

void SetMember(ObjectDirectory::Names& names, std::string_view object, bool member) {
  const auto it = names.find(object);
  if (member && it == names.end()) names.emplace(object);
  if (!member && it != names.end()) names.erase(it);
}

}  // namespace

std::string Encode(const ObjectMeta& meta) {
  std::string out;
  PutVarint(out, meta.cleared.value());
  PutVarint(out, meta.applied.value());
  PutVarint(out, meta.known_since.value());
  PutBytes(out, meta.progress);
  return out;
}

bool DecodeObjectMeta(std::string_view bytes, ObjectMeta& meta) {
  Decoder in(bytes);
  meta.cleared = BatchSeq(in.Varint());
  meta.applied = EntryId(in.Varint());
  meta.known_since = EntryId(in.Varint());
  meta.progress = in.Bytes();
  return in.Finished() && meta.known_since <= meta.applied;
}

std::string EncodeRange(std::string_view from, std::string_view to) {
  std::string out;
  PutBytes(out, from);
  PutBytes(out, to);
  return out;
}

bool DecodeRange(std::string_view bytes, RangeDelete& range) {
  Decoder in(bytes);
  range.from = in.Bytes();
  range.to = in.Bytes();
  return in.Finished();
}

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
