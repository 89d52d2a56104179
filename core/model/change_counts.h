// Counts the changes of each collection in a declared object, which is how version 1.0 implements
// WATCH there. The counts are maintained until the object records key versions (key_versions.h),
// because nodes of that version rely on them during an upgrade.
//
// A count is an element of the reserved collection 2^63 + 1. Its name is the id of the counted
// collection. Both numbers have 8 bytes, the most significant first.
#ifndef PAXOSSTORE_CORE_MODEL_CHANGE_COUNTS_H_
#define PAXOSSTORE_CORE_MODEL_CHANGE_COUNTS_H_

#include <string>

#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

// These functions do nothing unless `entry` is a hash, a list, a set or a sorted set.
void CountChange(const KeyEntry& entry, ElementOverlay& elements);
void ForgetChangeCount(const KeyEntry& entry, ElementOverlay& elements);

// Appends the count to the `content` of a collection (ContentOf). The result differs after any
// change of the collection. Other contents are returned as they are.
std::string WithChangeCount(std::string content, ElementOverlay& elements);
// Returns whether WithChangeCount has appended a count to `content`.
bool EndsWithChangeCount(std::string_view content);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_CHANGE_COUNTS_H_
