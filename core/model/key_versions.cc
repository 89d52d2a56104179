#include "core/model/key_versions.h"

#include <algorithm>
#include <string>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"
#include "core/model/key_table.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

constexpr uint64_t kRemovalBuckets = 16'384;
constexpr auto kRemovalsInHeadMax = THRESHOLD(kRemovalsInHead, size_t{8});

uint64_t RemovalBucketOf(std::string_view key) { return Crc32c(key) % kRemovalBuckets; }

std::string NameOfRemovalBucket(uint64_t bucket) {
  return ElementName((uint64_t{1} << 63) + 2, ToBigEndian(bucket));
}

// Returns the newest version that may have written a key of an object that records no versions.
uint64_t LastUnrecordedWrite(const ObjectState& state) {
  return state.next.version - (state.next.has_unrecorded_write ? 0 : 1);
}

// Begins the recording if `key` needs it. Returns whether it has begun just now.
bool BeginRecording(ObjectState& state, std::string_view object, std::string_view key) {
  if (state.versions.has_value() || !state.next.may_record || key == object) return false;
  state.versions = KeyVersions{.since = LastUnrecordedWrite(state)};
  return true;
}

// Returns whether a write to `key` is to be recorded.
bool BeginRecordedWrite(ObjectState& state, std::string_view object, std::string_view key) {
  BeginRecording(state, object, key);
  state.next.has_unrecorded_write |= !state.versions.has_value();
  return state.versions.has_value();
}

std::string EncodeWithoutValue(const KeyEntry& string) {
  return Encode(
      KeyEntry{.value = {}, .expires_at_ms = string.expires_at_ms, .version = string.version});
}

}  // namespace

void RecordWrite(ObjectState& state, std::string_view object, std::string_view key,
                 KeyEntry& entry) {
  if (!BeginRecordedWrite(state, object, key)) return;
  if (entry.type == KeyType::kString && PLANTED_BUG(kWatchMissesUndoneWrite)) return;
  entry.version = state.next.version;
}

void RecordRemoval(ObjectState& state, ElementOverlay& elements, std::string_view object,
                   std::string_view key) {
  if (!BeginRecordedWrite(state, object, key) || PLANTED_BUG(kWatchMissesRemovedKey)) return;
  KeyVersions& versions = *state.versions;
  const uint64_t bucket = RemovalBucketOf(key);
  std::erase_if(versions.removals, [bucket](const auto& one) { return one.bucket == bucket; });
  versions.removals.push_back({bucket, state.next.version});
  if (versions.removals.size() <= kRemovalsInHeadMax) return;
  const KeyVersions::Removal oldest = versions.removals.front();
  versions.removals.erase(versions.removals.begin());
  versions.evicted = oldest.version;
  if (state.stored.count > 0) {
    elements.Put(NameOfRemovalBucket(oldest.bucket), ToBigEndian(oldest.version));
  } else {
    versions.forgotten = versions.evicted;
  }
}

void RecordClear(ObjectState& state) {
  if (state.versions.has_value()) {
    state.versions->forgotten = state.versions->evicted = state.next.version;
    state.versions->removals.clear();
  } else {
    state.next.has_unrecorded_write = true;
  }
}

bool RecordWatch(ObjectState& state, std::string_view object, std::string_view key) {
  return CountKeys(state).count > 0 && BeginRecording(state, object, key);
}

bool EnableLayouts(ObjectState& state) {
  static_assert(kDataFormatOfLayouts == kDataFormatOfKeyVersions);
  if (!state.next.may_record) return false;
  if (!state.versions.has_value())
    state.versions = KeyVersions{.since = LastUnrecordedWrite(state)};
  return true;
}

std::string WatchedContent(const ObjectState& state, const KeyEntry& entry) {
  // Nodes of version 1.0 compare the values of watched strings, so a value is left out only after
  // the upgrade.
  if (state.next.may_record && IsLargeString(entry)) return EncodeWithoutValue(entry);
  if (entry.type != KeyType::kHash) return Encode(entry);
  KeyEntry plain = entry;
  plain.layout = KeyLayout::kPlain;
  return Encode(plain);
}

bool IsSameContent(std::string_view a, std::string_view b) {
  if (a.size() == b.size()) return a == b;
  if (a.size() < b.size()) a.swap(b);
  const std::optional<KeyEntry> longer = DecodeKeyEntry(a);
  return longer.has_value() && IsLargeString(*longer) && EncodeWithoutValue(*longer) == b;
}

bool MayBeWrittenAfter(ObjectState& state, ElementOverlay& elements, std::string_view key,
                       uint64_t version) {
  if (!state.versions.has_value()) return LastUnrecordedWrite(state) > version;
  const KeyVersions& versions = *state.versions;
  if (versions.since > version) return true;
  KeyTable keys(state, elements);
  if (const KeyEntry* const entry = keys.Find(key)) return entry->version > version;
  const uint64_t bucket = RemovalBucketOf(key);
  const auto recent = std::ranges::find(versions.removals, bucket, &KeyVersions::Removal::bucket);
  if (recent != versions.removals.end()) return recent->version > version;
  if (versions.evicted <= version) return false;
  return versions.forgotten > version ||
         FromBigEndian(elements.Get(NameOfRemovalBucket(bucket)).value_or("")) > version;
}

}  // namespace paxosstore::model
