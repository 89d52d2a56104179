// The head of an object's state: its keys with their types, values and expiry times, and the time
// of the object.
//
// The replicas agree on each object with one PaxosLog. An object is a key, or all keys that share a
// {tag}. Each entry contains the time at which its commands were evaluated
// (core/peers/cluster_time.h), so applying it reads no clock. This time may be earlier than
// that of the previous entry.
//
// The KeyEntry of a string has its value. The KeyEntry of a collection (any other type) has only
// the id and the number of elements. The elements are stored separately (core/elements), with names
// that begin with the id (element_name.h). If an object has several keys, they are stored as
// elements too, and the head has only their number (key_table.h).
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
// Returns the reply of TYPE: "string", "hash", "table", "list", "set", "zset", "stream".
std::string_view ToString(KeyType type);

struct KeyEntry {
  // The value of a string, the schema of a table (table_schema.h), the ends of a list
  // (list_span.h), the number of index levels of a sorted set (rank_index.h), or the head of a
  // stream (stream.h).
  std::string value;
  int64_t expires_at_ms = 0;  // Unix milliseconds; 0 = never
  KeyType type = KeyType::kString;
  // The id and element count of a collection. No two collections of an object ever share an id. So
  // old elements of a deleted collection cannot appear in a new one.
  uint64_t collection = 0;  // from 1; 0 for a string
  uint64_t elements = 0;    // possibly 0 for a table or stream, otherwise at least 1
  friend bool operator==(const KeyEntry&, const KeyEntry&) = default;
};

// The data format since which a state may contain the time of its last script.
inline constexpr uint32_t kDataFormatOfScriptTime = 13;

// The stamp of a state while the current time is unknown.
inline constexpr int64_t kNoTime = -1;

// The keys in the head of a state. There is usually only one, but a script may put very many into a
// new object before they are moved to elements.
using KeyEntries = absl::btree_map<std::string, KeyEntry, std::less<>>;

// Summarizes the keys that are stored as elements.
struct StoredKeys {
  uint64_t count = 0;
  uint64_t expiring = 0;        // how many of these keys have an expiry time
  int64_t first_expiry_ms = 0;  // the earliest expiry time; 0 if there is none
  friend bool operator==(const StoredKeys&, const StoredKeys&) = default;
};

struct ObjectState {
  int64_t stamp_ms = 0;  // Unix milliseconds
  KeyEntries keys;       // all keys; empty if they are stored as elements
  StoredKeys stored = {};
  uint64_t last_collection = 0;  // the newest collection id assigned; never decreases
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
// Returns true if the object has elements. Then the head alone is not the whole state.
bool HasElements(const ObjectState& state);
// Returns how many keys the object has, how many of them will expire, and when the first one does.
StoredKeys CountKeys(const ObjectState& state);

// The encoding is canonical: equal states have equal bytes. The empty state (no keys, stamp 0,
// never a collection) is the empty string.
std::string Encode(const ObjectState& state);
std::string Encode(const KeyEntry& entry);
// Returns nullopt if `bytes` is not exactly one encoded entry.
std::optional<KeyEntry> DecodeKeyEntry(std::string_view bytes);
// Returns the data format (storage/FORMAT.md) that a node must support before it receives this
// encoded state, or 0 if every format can hold it.
uint32_t DataFormatOf(std::string_view bytes);
// Returns InvalidArgument if `bytes` is not exactly one encoded state.
absl::StatusOr<ObjectState> DecodeObjectState(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_
