// The head of an object's state: its keys with their types, values and expiry times, and the time
// of the object.
//
// The replicas agree on each object with one PaxosLog. An object is a key, or all keys that share a
// {tag}. Each entry contains the time at which its commands were evaluated
// (core/peers/cluster_time.h), so applying it reads no clock. This time may be earlier than
// that of the previous entry.
//
// The KeyEntry of a string usually has its value. The KeyEntry of a collection (any other type) has
// only the id and the number of elements. The elements are stored separately (core/elements), with
// names that begin with the id (element_name.h). If an object has several keys, they are stored as
// elements too, and the head has only their number (key_table.h).
#ifndef PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_
#define PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

// How the data of a key is stored. Commands give the same replies in all layouts.
enum class KeyLayout : uint8_t {
  kPlain = 0,       // a whole string, a hash with its fields in name order, or any other type
  kChunked = 1,     // a string whose bytes are elements (strings/string_value.h)
  kScattered = 2,   // a hash with its fields in the order of their places (hashes/hash.h)
  kConverting = 3,  // a hash that has fields in both orders
};
// The first data format that has layouts other than kPlain.
inline constexpr uint32_t kDataFormatOfLayouts = 15;

struct KeyEntry {
  // The type-specific content of the key: a whole string, the schema of a table
  // (table_schema.h), the positions of a list's ends (list_span.h), the number of index levels of a
  // sorted set (rank_index.h), or the metadata of a stream (stream.h).
  std::string value;
  int64_t expires_at_ms = 0;  // the expiry time in Unix milliseconds; 0 means never
  KeyType type = KeyType::kString;
  KeyLayout layout = KeyLayout::kPlain;
  uint32_t chunked_bytes = 0;  // the length of a string that is stored in chunks; otherwise 0
  // The id of the collection, from 1; 0 for a whole string. An object never reuses an id, so old
  // elements of a deleted collection cannot appear in a new one.
  uint64_t collection = 0;
  // The number of elements in the collection. Only a table or a stream can exist with 0 elements.
  uint64_t elements = 0;
  // The log entry that last wrote the key, or 0 if that was not recorded (key_versions.h).
  uint64_t version = 0;

  // Returns the id with which the names of the key's elements begin. The scattered fields of a hash
  // have an id of their own, so that `collection` can hold those that are not converted yet.
  uint64_t element_id() const {
    return layout < KeyLayout::kScattered ? collection : collection + (uint64_t{1} << 62);
  }
  friend bool operator==(const KeyEntry&, const KeyEntry&) = default;
};

// The first data format that can store ObjectState::script_time_us, the time last read by a script.
inline constexpr uint32_t kDataFormatOfScriptTime = 13;

// The first data format that can store ObjectState::versions and KeyEntry::version.
inline constexpr uint32_t kDataFormatOfKeyVersions = 15;

// The value of ObjectState::stamp_ms while the current time is unknown.
inline constexpr int64_t kNoTime = -1;

// Maps the keys that are kept directly in an ObjectState to their entries. There is usually only
// one, but a script may put very many into a new object before they are moved to elements.
class KeyEntries : public std::map<std::string, KeyEntry, std::less<>> {
 public:
  using map::map;

  // Returns the entry of `key`, or null if there is no such key.
  KeyEntry* Find(std::string_view key) {
    if (size() == 1) return begin()->first == key ? &begin()->second : nullptr;
    const auto it = find(key);
    return it == end() ? nullptr : &it->second;
  }
  // Adds `key` and returns its new, empty entry. REQUIRES: the key does not exist.
  KeyEntry& Add(std::string_view key);
  // Removes all keys, and keeps the memory of one key and its value for the next call of Add.
  void ClearForReuse();

 private:
  // The memory that ClearForReuse has kept. A copy of the map does not get it.
  struct Spare {
    Spare() = default;
    Spare(const Spare&) noexcept {}
    Spare& operator=(const Spare&) noexcept { return *this; }
    node_type node;
  };
  Spare spare_;
};

// Counts of an object's keys and their expiry times. ObjectState keeps this summary for keys that
// are stored separately, as elements.
struct StoredKeys {
  uint64_t count = 0;
  uint64_t expiring = 0;        // the number of keys that have an expiry time
  int64_t first_expiry_ms = 0;  // the earliest expiry in Unix milliseconds; 0 if there is none
  friend bool operator==(const StoredKeys&, const StoredKeys&) = default;
};

// What an object remembers about writes to its keys, besides KeyEntry::version (key_versions.h).
// All versions are numbers of the object's log entries.
struct KeyVersions {
  struct Removal {
    uint64_t bucket = 0;  // a hash of the removed key
    uint64_t version = 0;
    friend bool operator==(const Removal&, const Removal&) = default;
  };
  // Any key may have been written up to this version, when the recording began.
  uint64_t since = 0;
  // Any key may have been removed up to this version.
  uint64_t forgotten = 0;
  // The newest removal that has left `removals`. Those after `forgotten` are stored as elements.
  uint64_t evicted = 0;
  // The most recent removals, oldest first.
  std::vector<Removal> removals = {};
  friend bool operator==(const KeyVersions&, const KeyVersions&) = default;
};

struct ObjectState {
  // The object's current time, at which its commands are evaluated, in Unix milliseconds or
  // kNoTime.
  int64_t stamp_ms = 0;
  // All keys of the object. Empty if the keys are stored separately, as elements (key_table.h).
  KeyEntries keys;
  StoredKeys stored = {};
  uint64_t last_collection = 0;  // the newest collection id assigned; never decreases
  // The last time that a script has read with TIME, in Unix microseconds; 0 if none has.
  int64_t script_time_us = 0;
  // The maximum clock error: how many milliseconds `stamp_ms` may be ahead of the true time. A key
  // expires only this long after its expiry time. The value is local to the replica that evaluates
  // commands, so it is neither encoded nor compared.
  int64_t margin_ms = 0;
  // Set once the object records a version for each key.
  std::optional<KeyVersions> versions = {};
  // Describes the log entry that commands are evaluated for. It is neither encoded nor compared.
  struct NextEntry {
    uint64_t version = 0;
    // Whether the data format allows the object to begin recording `versions`.
    bool may_record = false;
    // Whether this entry has written a key without recording it.
    bool has_unrecorded_write = false;
    // Whether large strings must not be split into chunks.
    bool keeps_strings_whole = false;
  } next = {};
  // The key of a hash whose conversion a command has asked for (hashes/hash.h). It is neither
  // encoded nor compared.
  std::optional<std::string> hash_to_convert = {};

  // Returns the time up to which keys have expired, in Unix milliseconds.
  int64_t expired_upto_ms() const { return stamp_ms - margin_ms; }
  friend bool operator==(const ObjectState& a, const ObjectState& b) {
    return a.stamp_ms == b.stamp_ms && a.keys == b.keys && a.stored == b.stored &&
           a.last_collection == b.last_collection && a.script_time_us == b.script_time_us &&
           a.versions == b.versions;
  }
};

// Returns whether the key's time to live is over.
inline bool HasExpired(const KeyEntry& entry, const ObjectState& state) {
  return entry.expires_at_ms != 0 && entry.expires_at_ms <= state.expired_upto_ms();
}
// Returns whether the object has elements (such as hash fields), which are stored outside `state`.
bool HasElements(const ObjectState& state);
// Returns how many keys the object has, how many of them will expire, and when the first one does.
StoredKeys CountKeys(const ObjectState& state);

// Serializes a state or a key's entry. The encoding is canonical: equal states have equal bytes.
// The empty state (no keys, time 0, never a collection) is the empty string.
std::string Encode(const ObjectState& state);
std::string Encode(const KeyEntry& entry);
// Replaces `*out` by the encoding of `state`, reusing the string's memory.
void Encode(const ObjectState& state, std::string* out);
// Parses an encoded KeyEntry. Returns nullopt if `bytes` is not exactly one encoded entry.
std::optional<KeyEntry> DecodeKeyEntry(std::string_view bytes);
// Returns the data format (storage/FORMAT.md) that a node must support before it receives this
// encoded state, or 0 if every format can hold it.
uint32_t DataFormatOf(std::string_view bytes);
// Parses the output of Encode. Returns InvalidArgument if `bytes` is not exactly one encoded state.
absl::StatusOr<ObjectState> DecodeObjectState(std::string_view bytes);
// Replaces all of `*state`, including `margin_ms`, by the decoded `bytes`. It reuses the memory of
// one key and its value. Returns false if `bytes` is malformed; `*state` is then unspecified.
[[nodiscard]] bool DecodeObjectState(std::string_view bytes, ObjectState* state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_OBJECT_STATE_H_
