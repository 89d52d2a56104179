// Counts the changes of each collection in a declared object, for WATCH. In other objects a watched
// collection counts as changed when the object's version has. A declared object may be written all
// the time, so no such transaction would ever succeed there.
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
// change of the collection, and TellsAll is true for it. Other contents are returned as they are.
std::string WithChangeCount(std::string content, ElementOverlay& elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_CHANGE_COUNTS_H_
