// The head of an object's state: its keys with their types, values and expiry times, and the time
// of the object.
//
// The replicas agree on each object with one PaxosLog. An object is a key, or all keys that share a
// {tag}. Each entry contains the time at which its commands were evaluated
// (core/replica/group/cluster_time.h), so applying it reads no clock. This time may be earlier than
// that of the previous entry.
//
// The entry of a string has its value. That of a collection (any other type) has only the id and
// the number of elements. The elements are stored separately (core/elements), with names that begin
// with the id (element_name.h). Several keys are stored as elements too, and the head has only
// their number (key_table.h).
#ifndef PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_
#define PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/container/btree_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxosstore::model {

enum class KeyType : uint8_t {
  kString = 0,
  kHash = 1,
  kTable = 2,
  kList = 3,
  kSet = 4,
  kSortedSet = 5,
  kStream = 6
};
inline constexpr size_t kKeyTypes = 7;
// The answer of TYPE: "string", "hash", "table", "list", "set", "zset", "stream".
std::string_view ToString(KeyType type);

struct KeyEntry {
  // Of a string; for a table, its schema (table_schema.h); for a list, its ends (list_span.h);
  // for a sorted set, the levels of its rank_index.h; for a stream, its head (stream.h).
  std::string value;
  int64_t expires_at_ms = 0;  // Unix milliseconds; 0 = never
  KeyType type = KeyType::kString;
  // For a collection. No two collections of an object ever share an id. So old elements of a
  // deleted collection cannot appear in a new one.
  uint64_t collection = 0;  // from 1; 0 for a string
  uint64_t elements = 0;    // possibly 0 for a table or stream, otherwise at least 1
  friend bool operator==(const KeyEntry&, const KeyEntry&) = default;
};

// The data format since which objects may hold lists, sets, sorted sets and streams.
inline constexpr uint32_t kDataFormatOfListsAndSets = 7;

// The data format since which keys may be elements.
inline constexpr uint32_t kDataFormatOfStoredKeys = 8;

// The data format since which a state may contain the time of its last script.
inline constexpr uint32_t kDataFormatOfScriptTime = 13;

// The stamp of a state while the current time is unknown.
inline constexpr int64_t kNoTime = -1;

// Mostly one. But a script may put very many into a new object, before they become elements.
using KeyEntries = absl::btree_map<std::string, KeyEntry, std::less<>>;

// The keys that are elements, in numbers.
struct StoredKeys {
  uint64_t count = 0;
  uint64_t expiring = 0;        // of these: how many will expire
  int64_t first_expiry_ms = 0;  // when the first of them does; 0 if there is none
  friend bool operator==(const StoredKeys&, const StoredKeys&) = default;
};

struct ObjectState {
  int64_t stamp_ms = 0;  // Unix milliseconds
  KeyEntries keys;       // all of them; empty if they are elements
  StoredKeys stored = {};
  uint64_t last_collection = 0;  // the newest id given; never goes back
  // The last time that a script has read with TIME, in Unix microseconds; 0 if none has.
  int64_t script_time_us = 0;
  // How far the stamp may be ahead of the true time. A key expires only this long after its time.
  // It belongs to the replica that evaluates, so it is neither encoded nor compared.
  int64_t margin_ms = 0;

  // Returns the time up to which keys have expired, in Unix milliseconds.
  int64_t expired_upto_ms() const { return stamp_ms - margin_ms; }
  friend bool operator==(const ObjectState& a, const ObjectState& b) {
    return a.stamp_ms == b.stamp_ms && a.keys == b.keys && a.stored == b.stored &&
           a.last_collection == b.last_collection && a.script_time_us == b.script_time_us;
  }
};

// Returns whether the key's time to live is over.
inline bool HasExpired(const KeyEntry& entry, const ObjectState& state) {
  return entry.expires_at_ms != 0 && entry.expires_at_ms <= state.expired_upto_ms();
}
// True if there are elements. Then the head alone is not the whole state.
bool HasElements(const ObjectState& state);
// How many keys the object has, how many of them will expire, and when the first one does.
StoredKeys CountKeys(const ObjectState& state);

// Canonical: equal states have equal bytes. The empty state (no keys, stamp 0, never a collection)
// is the empty string.
std::string Encode(const ObjectState& state);
std::string Encode(const KeyEntry& entry);
// Nothing if `bytes` is not exactly one encoded entry.
std::optional<KeyEntry> DecodeKeyEntry(std::string_view bytes);
// A node has to read this data format (storage/FORMAT.md) before it gets the encoded state.
uint32_t DataFormatOf(std::string_view bytes);
// InvalidArgument if `bytes` is not exactly one encoded state.
absl::StatusOr<ObjectState> DecodeObjectState(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_
