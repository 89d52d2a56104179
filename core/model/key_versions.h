// Records which log entry last wrote each key of an object, so that EXEC can tell whether a watched
// key was written, even if it has its old value again.
//
// An object whose only key is its own name records nothing, because the object's version is the
// key's. The recording begins with the first write or WATCH of any other key, or with
// EnableLayouts.
//
// An existing key has its version in its KeyEntry. For removed keys, the object keeps one version
// for each of 16,384 hash buckets. So the space is bounded, and the removal of another key rarely
// looks like a write to a missing key. The last few removals are in the object's head. Older ones
// are elements of the reserved collection 2^63 + 2, whose names (the bucket) and values (the
// version) have 8 bytes, big-endian. An object that has been empty, or has only one key, keeps only
// an upper bound for the older ones.
#ifndef PAXOSSTORE_CORE_MODEL_KEY_VERSIONS_H_
#define PAXOSSTORE_CORE_MODEL_KEY_VERSIONS_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

// Call this before commands are evaluated for the log entry `version`, at a node that writes
// `data_format`. Calls for the same entry may be repeated.
inline void SetNextEntry(ObjectState& state, uint64_t version, uint32_t data_format) {
  if (state.next.version != version) state.next = {.version = version};
  state.next.may_record = data_format >= kDataFormatOfKeyVersions;
}

// These functions record that the next log entry of `object` writes `key`, whose KeyEntry is
// `entry`, removes `key`, or removes all keys.
void RecordWrite(ObjectState& state, std::string_view object, std::string_view key,
                 KeyEntry& entry);
void RecordRemoval(ObjectState& state, ElementOverlay& elements, std::string_view object,
                   std::string_view key);
void RecordClear(ObjectState& state);

// Call this for a WATCH of `key`. Returns true if it has begun the recording, which changes
// `state`. Otherwise, writes to the key that is named like the object would abort the transaction.
bool RecordWatch(ObjectState& state, std::string_view object, std::string_view key);

// Call this before a key gets a layout other than kPlain. Returns false if the data format does not
// allow that. Otherwise the object records versions from now on. So a conversion does not look like
// a write, and DataFormatOf can tell from the object's head that older nodes cannot read it.
bool EnableLayouts(ObjectState& state);

// Returns what WATCH remembers of a key besides the object's version: the encoded `entry`, without
// its layout and without the value of a large string.
std::string WatchedContent(const ObjectState& state, const KeyEntry& entry);
// Compares two results of WatchedContent, of which one may be from before an upgrade.
bool IsSameContent(std::string_view a, std::string_view b);

// Returns true if `key` was written or removed after the log entry `version`, including by the
// commands evaluated for the next entry. It may also return true if the key is missing, or if the
// object did not record versions all that time. REQUIRES: SetNextEntry was called.
bool MayBeWrittenAfter(ObjectState& state, ElementOverlay& elements, std::string_view key,
                       uint64_t version);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_VERSIONS_H_
