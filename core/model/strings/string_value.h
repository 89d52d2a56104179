// Reads and changes the value of a string key, in either of its layouts.
//
// A string is usually stored whole, in KeyEntry::value. A large one is split into chunks, which are
// the elements of a collection, so that a command costs only as much as the bytes that it touches.
// The name of a chunk is its offset in 8 bytes, big-endian. A chunk may be missing or short; the
// bytes that no chunk has are zero.
//
// SET stores the only key of an object whole, because the log entry then serves GET without a
// storage engine. Such a string is split by the first write that does not replace it.
#ifndef PAXOSSTORE_CORE_MODEL_STRINGS_STRING_VALUE_H_
#define PAXOSSTORE_CORE_MODEL_STRINGS_STRING_VALUE_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

class Keyspace;

inline uint64_t LengthOf(const KeyEntry& string) {
  return string.value.size() + string.chunked_bytes;
}
// Returns whether `entry` is a string that is long enough to be split into chunks.
bool IsLargeString(const KeyEntry& entry);

// Returns the `count` bytes of `string` from `offset` on, or fewer if the string ends before
// or `elements` fails.
std::string ReadString(ElementOverlay& elements, const KeyEntry& string, uint64_t offset,
                       uint64_t count);
// Returns the whole value of `string`, or less if the work is aborted or `elements` fails.
inline std::string ReadString(ElementOverlay& elements, const KeyEntry& string) {
  if (string.layout != KeyLayout::kPlain)
    return ReadString(elements, string, 0, string.chunked_bytes);
  if (!KeepWorking()) return {};
  Spend(kByteCost, string.value.size());
  return string.value;
}
bool StringEquals(ElementOverlay& elements, const KeyEntry& string, std::string_view value);

// Overwrites the string at `key` with `bytes` from `offset` on. It creates the key and pads the
// string with zeros as needed. REQUIRES: the key holds no other type; `offset` is at most the
// string's length if `bytes` is empty.
void WriteString(Keyspace& keys, std::string_view key, uint64_t offset, std::string_view bytes);

// Splits `entry`, a key of `state`, into chunks if it is a whole string that is large or is about
// to grow to a large `new_length`. Does nothing if the next log entry must not have chunks.
void SplitIfLarge(ObjectState& state, ElementOverlay& elements, KeyEntry& entry,
                  uint64_t new_length = 0);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STRINGS_STRING_VALUE_H_
