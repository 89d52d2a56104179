#include "core/model/object_state.h"

#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

#include "core/base/codec.h"
#include "core/model/lists/list_span.h"
#include "core/model/sorted_sets/rank_index.h"
#include "core/model/streams/stream.h"
#include "core/model/tables/table_schema.h"

// An ObjectState is encoded as follows:
//   only if it has KeyVersions: the varints 6, since, forgotten, evicted, the number of removals,
//           and the bucket and version of each
//   only if a script has read the time: varint 5, and varint that time in microseconds, never 0
//   varint  format: 4 if the keys are elements; else 1 if the object never had a collection, 2 if
//           it has only hashes and tables beside strings, else 3
//   varint  stamp in ms
//   varint  the newest collection id given, not in format 1; 1 to 2^62, in format 4 also 0
//   varint  number of keys, in format 4 never 0
//   format 4 then has:
//     varint          number of keys that will expire
//     varint          time in ms when the first of them does, unless that number is 0
//   the others, for each key, in ascending byte order:
//     varint + bytes  key
//     varint          kind: twice the type (KeyType), plus 1 if it has an expiry time,
//                     plus 16 if it has a version, plus 32 times its layout (KeyLayout)
//     varint          version, if it has one, never 0
//     varint          expiry time in ms, odd kinds only, never 0
//     varint + bytes  KeyEntry::value, of all but hashes and sets; empty for a string in chunks
//     varint          collection id, of all but whole strings; never 0, at most the newest one,
//                     no two alike
//     varint          number of elements, of all but whole strings; 0 only of a table or stream
//     varint          length, only of a string in chunks
// Examples: {stamp 5, "k" = "v" until 9} is 01 05 01 | 01 6b 01 09 01 76;
// {stamp 5, newest id 3, "h" = hash 2 with 4 fields} is 02 05 03 01 | 01 68 02 02 04.
// A key that is stored as an element has the same bytes, starting at the kind.
// A later type gets kinds and a format of its own, so that bytes written today stay readable.

namespace paxosstore::model {
namespace {

constexpr uint64_t kStringsOnly = 1;
constexpr uint64_t kWithCollections = 2;
constexpr uint64_t kWithListsOrSets = 3;
constexpr uint64_t kKeysAreElements = 4;
constexpr uint64_t kScriptTimeFollows = 5;
constexpr uint64_t kVersionsFollow = 6;
constexpr uint64_t kKindHasVersion = 16;
constexpr uint64_t kKindPerLayout = 32;
// The greatest collection id. It is unreachable in practice, and adding one does not overflow.
constexpr uint64_t kCollectionMax = uint64_t{1} << 62;

// Returns whether `state` is that of a new object, which is encoded as the empty string.
bool IsEmpty(const ObjectState& state) { return state.keys.empty() && state == ObjectState{}; }

uint64_t FormatOf(const ObjectState& state) {
  if (state.stored.count > 0) return kKeysAreElements;
  if (state.last_collection == 0) return kStringsOnly;
  const bool newer = std::any_of(state.keys.begin(), state.keys.end(), [](const auto& key) {
    const KeyEntry& entry = key.second;
    return entry.type >= KeyType::kList || (entry.type == KeyType::kTable && HasIndex(entry.value));
  });
  return newer ? kWithListsOrSets : kWithCollections;
}

uint64_t KindOf(const KeyEntry& entry) {
  return 2 * static_cast<uint64_t>(entry.type) + (entry.expires_at_ms == 0 ? 0 : 1) +
         (entry.version == 0 ? 0 : kKindHasVersion) +
         kKindPerLayout * static_cast<uint64_t>(entry.layout);
}

bool IsWholeString(const KeyEntry& entry) {
  return entry.type == KeyType::kString && entry.layout == KeyLayout::kPlain;
}

bool HasValue(const KeyEntry& entry) {
  return entry.type != KeyType::kHash && entry.type != KeyType::kSet;
}

// Returns false if the bytes are not a valid entry.
bool DecodeEntry(Decoder& in, KeyEntry& entry) {
  uint64_t kind = in.Varint();
  if (kind >= kKindPerLayout) {
    if (kind / kKindPerLayout > static_cast<uint64_t>(KeyLayout::kConverting)) return false;
    entry.layout = static_cast<KeyLayout>(kind / kKindPerLayout);
    kind %= kKindPerLayout;
  }
  if (kind >= kKindHasVersion) {
    kind -= kKindHasVersion;
    entry.version = in.Varint();
    if (entry.version == 0) return false;
  }
  if (kind / 2 > static_cast<uint64_t>(KeyType::kStream)) return false;
  entry.type = static_cast<KeyType>(kind / 2);
  if (kind % 2 == 1) {
    entry.expires_at_ms = static_cast<int64_t>(in.Varint());
    if (entry.expires_at_ms == 0) return false;
  }
  if (HasValue(entry)) entry.value = in.Bytes();
  if (IsWholeString(entry)) return in.ok();
  entry.collection = in.Varint();
  entry.elements = in.Varint();
  if (!in.ok()) return false;
  if (entry.layout == KeyLayout::kChunked) {
    const uint64_t length = in.Varint();
    entry.chunked_bytes = static_cast<uint32_t>(length);
    return in.ok() && entry.type == KeyType::kString && entry.value.empty() && entry.elements > 0 &&
           entry.chunked_bytes == length;
  }
  if (entry.layout != KeyLayout::kPlain && entry.type != KeyType::kHash) return false;
  if (entry.type == KeyType::kTable) return DecodeTableSchema(entry.value).ok();
  if (!HasValue(entry)) return entry.elements > 0;
  if (entry.type == KeyType::kSortedSet) return entry.elements > 0 && AreRankLevels(entry.value);
  if (entry.type == KeyType::kStream) {
    const std::optional<StreamHead> head = DecodeStreamHead(entry.value);
    return head.has_value() && Encode(*head) == entry.value;
  }
  const std::optional<ListSpan> span = DecodeListSpan(entry.value, entry.elements);
  return span.has_value() && Encode(*span) == entry.value;
}

size_t VarintBytes(uint64_t value) { return (std::bit_width(value | 1) + 6) / 7; }

size_t EncodedBytes(const KeyEntry& entry) {
  size_t bytes = VarintBytes(KindOf(entry));
  if (entry.version != 0) bytes += VarintBytes(entry.version);
  if (entry.expires_at_ms != 0) bytes += VarintBytes(static_cast<uint64_t>(entry.expires_at_ms));
  if (HasValue(entry)) bytes += VarintBytes(entry.value.size()) + entry.value.size();
  if (IsWholeString(entry)) return bytes;
  if (entry.layout == KeyLayout::kChunked) bytes += VarintBytes(entry.chunked_bytes);
  return bytes + VarintBytes(entry.collection) + VarintBytes(entry.elements);
}

// Returns whether the encoding contains the newest collection id.
bool TellsLastCollection(const ObjectState& state) {
  return state.last_collection != 0 || state.stored.count > 0;
}

// Passes the varints that encode `versions` to `put`.
void ForEachVarint(const KeyVersions& versions, auto put) {
  for (const uint64_t number : {kVersionsFollow, versions.since, versions.forgotten,
                                versions.evicted, uint64_t{versions.removals.size()}}) {
    put(number);
  }
  for (const auto& [bucket, version] : versions.removals) {
    put(bucket);
    put(version);
  }
}

KeyVersions DecodeKeyVersions(Decoder& in) {
  KeyVersions versions{in.Varint(), in.Varint(), in.Varint()};
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left)
    versions.removals.push_back({in.Varint(), in.Varint()});
  return versions;
}

size_t EncodedBytes(const ObjectState& state) {
  const StoredKeys& stored = state.stored;
  size_t bytes = VarintBytes(FormatOf(state)) + VarintBytes(static_cast<uint64_t>(state.stamp_ms));
  if (state.versions.has_value())
    ForEachVarint(*state.versions, [&](uint64_t number) { bytes += VarintBytes(number); });
  if (state.script_time_us != 0) {
    bytes +=
        VarintBytes(kScriptTimeFollows) + VarintBytes(static_cast<uint64_t>(state.script_time_us));
  }
  if (TellsLastCollection(state)) bytes += VarintBytes(state.last_collection);
  if (stored.count > 0) {
    bytes += VarintBytes(stored.count) + VarintBytes(stored.expiring);
    if (stored.expiring > 0) bytes += VarintBytes(static_cast<uint64_t>(stored.first_expiry_ms));
    return bytes;
  }
  bytes += VarintBytes(state.keys.size());
  for (const auto& [key, entry] : state.keys) {
    bytes += VarintBytes(key.size()) + key.size() + EncodedBytes(entry);
  }
  return bytes;
}

void Put(Encoder& out, const KeyEntry& entry) {
  out.Varint(KindOf(entry));
  if (entry.version != 0) out.Varint(entry.version);
  if (entry.expires_at_ms != 0) out.Varint(static_cast<uint64_t>(entry.expires_at_ms));
  if (HasValue(entry)) out.Bytes(entry.value);
  if (IsWholeString(entry)) return;
  out.Varint(entry.collection);
  out.Varint(entry.elements);
  if (entry.layout == KeyLayout::kChunked) out.Varint(entry.chunked_bytes);
}

void Put(Encoder& out, const ObjectState& state) {
  if (state.versions.has_value())
    ForEachVarint(*state.versions, [&](uint64_t number) { out.Varint(number); });
  if (state.script_time_us != 0) {
    out.Varint(kScriptTimeFollows);
    out.Varint(static_cast<uint64_t>(state.script_time_us));
  }
  out.Varint(FormatOf(state));
  out.Varint(static_cast<uint64_t>(state.stamp_ms));
  if (TellsLastCollection(state)) out.Varint(state.last_collection);
  if (const StoredKeys& stored = state.stored; stored.count > 0) {
    out.Varint(stored.count);
    out.Varint(stored.expiring);
    if (stored.expiring > 0) out.Varint(static_cast<uint64_t>(stored.first_expiry_ms));
    return;
  }
  out.Varint(state.keys.size());
  for (const auto& [key, entry] : state.keys) {
    out.Bytes(key);
    Put(out, entry);
  }
}

template <typename T>
void Append(const T& what, std::string* bytes) {
  Encoder out(bytes, EncodedBytes(what));
  Put(out, what);
}

// Returns whether each collection has a unique id in the range assigned so far.
bool IdsAreSound(const ObjectState& state) {
  if (state.last_collection > kCollectionMax) return false;
  std::vector<uint64_t> ids;
  for (const auto& [key, entry] : state.keys) {
    if (IsWholeString(entry)) continue;
    if (entry.collection == 0 || entry.collection > state.last_collection) return false;
    ids.push_back(entry.collection);
  }
  std::sort(ids.begin(), ids.end());
  return std::adjacent_find(ids.begin(), ids.end()) == ids.end();
}

// Decodes the counts of the keys that are stored as elements. Returns false if they are
// inconsistent.
bool DecodeStoredKeys(Decoder& in, StoredKeys& stored) {
  stored.count = in.Varint();
  stored.expiring = in.Varint();
  if (stored.expiring == 0) return stored.count > 0;
  stored.first_expiry_ms = static_cast<int64_t>(in.Varint());
  return stored.expiring <= stored.count && stored.first_expiry_ms != 0;
}

// Returns false if an entry is malformed or the keys are not in ascending order.
bool DecodeKeys(Decoder& in, KeyEntries& keys) {
  const uint64_t count = in.Varint();
  std::string_view previous;
  for (uint64_t i = 0; i < count; ++i) {
    const std::string_view key = in.Bytes();
    if ((i > 0 && key <= previous) || !DecodeEntry(in, keys.Add(key))) return false;
    previous = key;
  }
  return true;
}

}  // namespace

KeyEntry& KeyEntries::Add(std::string_view key) {
  if (spare_.node.empty()) return emplace_hint(end(), key, KeyEntry{})->second;
  spare_.node.key() = key;
  return insert(end(), std::move(spare_.node))->second;
}

void KeyEntries::ClearForReuse() {
  if (empty()) return;
  spare_.node = extract(begin());
  if (!empty()) clear();
  auto& [value, expires_at_ms, type, layout, chunked_bytes, collection, elements, version] =
      spare_.node.mapped();
  value.clear();
  expires_at_ms = 0;
  type = KeyType::kString;
  layout = KeyLayout::kPlain;
  chunked_bytes = 0;
  collection = elements = version = 0;
}

std::string_view ToString(KeyType type) {
  switch (type) {
    case KeyType::kString:
      return "string";
    case KeyType::kHash:
      return "hash";
    case KeyType::kTable:
      return "table";
    case KeyType::kList:
      return "list";
    case KeyType::kSet:
      return "set";
    case KeyType::kSortedSet:
      return "zset";
    case KeyType::kStream:
      return "stream";
  }
  return "";
}

bool HasElements(const ObjectState& state) {
  if (state.stored.count > 0) return true;
  if (state.last_collection == 0) return false;
  return std::any_of(state.keys.begin(), state.keys.end(),
                     [](const auto& key) { return key.second.elements > 0; });
}

StoredKeys CountKeys(const ObjectState& state) {
  if (state.stored.count > 0) return state.stored;
  StoredKeys keys;
  keys.count = state.keys.size();
  for (const auto& [key, entry] : state.keys) {
    if (entry.expires_at_ms == 0) continue;
    const bool first = keys.expiring++ == 0;
    keys.first_expiry_ms =
        first ? entry.expires_at_ms : std::min(keys.first_expiry_ms, entry.expires_at_ms);
  }
  return keys;
}

void Encode(const ObjectState& state, std::string* out) {
  out->clear();
  if (!IsEmpty(state)) Append(state, out);
}

std::string Encode(const ObjectState& state) {
  std::string bytes;
  Encode(state, &bytes);
  return bytes;
}

std::string Encode(const KeyEntry& entry) {
  std::string bytes;
  Append(entry, &bytes);
  return bytes;
}

std::optional<KeyEntry> DecodeKeyEntry(std::string_view bytes) {
  Decoder in(bytes);
  KeyEntry entry;
  const bool sound = DecodeEntry(in, entry) && in.Finished();
  return sound ? std::optional(std::move(entry)) : std::nullopt;
}

uint32_t DataFormatOf(std::string_view bytes) {
  const uint8_t format = bytes.empty() ? 0 : static_cast<uint8_t>(bytes[0]);
  if (format == kVersionsFollow) return kDataFormatOfKeyVersions;
  return format == kScriptTimeFollows ? kDataFormatOfScriptTime : 0;
}

[[gnu::flatten]] bool DecodeObjectState(std::string_view bytes, ObjectState* state) {
  state->keys.ClearForReuse();
  state->stored = {};
  state->last_collection = 0;
  state->stamp_ms = state->script_time_us = state->margin_ms = 0;
  state->versions.reset();
  state->next = {};
  if (bytes.empty()) return true;
  Decoder in(bytes);
  uint64_t format = in.Varint();
  if (format == kVersionsFollow) {
    state->versions = DecodeKeyVersions(in);
    format = in.Varint();
  }
  if (format == kScriptTimeFollows) {
    state->script_time_us = static_cast<int64_t>(in.Varint());
    if (state->script_time_us == 0) return false;
    format = in.Varint();
  }
  state->stamp_ms = static_cast<int64_t>(in.Varint());
  if (format != kStringsOnly) state->last_collection = in.Varint();
  const bool sound = format == kKeysAreElements ? DecodeStoredKeys(in, state->stored)
                                                : DecodeKeys(in, state->keys);
  if (!sound || !in.Finished()) return false;
  // For the usual object, which is one string, the checks below come down to this one.
  if (format == kStringsOnly && state->keys.size() == 1)
    return IsWholeString(state->keys.begin()->second);
  if (!IdsAreSound(*state)) return false;
  // Equal states must have equal bytes, because their digests are compared. So only the format that
  // Encode would choose is valid, and the empty state has to be the empty string.
  return FormatOf(*state) == format && !IsEmpty(*state);
}

absl::StatusOr<ObjectState> DecodeObjectState(std::string_view bytes) {
  ObjectState state;
  if (DecodeObjectState(bytes, &state)) return state;
  return absl::InvalidArgumentError("object state: malformed encoding");
}

}  // namespace paxosstore::model
