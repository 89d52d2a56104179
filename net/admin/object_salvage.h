// Makes a consistent object from what is left of one of which no copy is complete.
//
// Each element gets its newest value in any engine, unfinished import, log entry or vote. Each key
// is then created again by ordinary commands, so its length and its indexes agree with its
// elements. The writes of missing entries are lost: an element may have an older value, or be back
// after a deletion.
#ifndef PAXOSSTORE_NET_ADMIN_OBJECT_SALVAGE_H_
#define PAXOSSTORE_NET_ADMIN_OBJECT_SALVAGE_H_

#include "absl/status/status.h"
#include "net/admin/newest_objects.h"

namespace paxosstore::admin {

// Adds all elements of `object` to `elements`. Stops with DataLoss at the first damage.
absl::Status ReadImage(const StorageEngine& engine, std::string_view object,
                       ElementOverlay* elements);
// Applies the changes of the log entry `value` to `elements`.
absl::Status ApplyEffects(const Value& value, ElementOverlay* elements);

// Replaces the value, the state and the elements of `object` by what has survived in `copies`, and
// fills in its losses. If `object` is unreadable, it stays so unless an engine has some of its
// keys.
absl::Status SalvageObject(const CopiesOfShard& copies, NewestObject* object);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_OBJECT_SALVAGE_H_
