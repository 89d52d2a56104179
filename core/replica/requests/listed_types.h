// Lets SCAN read a whole page of objects with one round trip, instead of a quorum read for each.
//
// The replica reads its own chosen values, and sends the fingerprint of the page's range with its
// ListQuery. A replica with the same fingerprint has voted for no later value in that range. If a
// quorum has that fingerprint, no later value was chosen before the listing began, so the values
// were current.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_LISTED_TYPES_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_LISTED_TYPES_H_

#include <string>
#include <string_view>
#include <vector>

#include "core/replica/objects/objects.h"

namespace paxosstore {

// Returns ObjectPage::types for the objects `names`, as this replica has them. It never waits for
// the disk, and gives no type to an object that has an undecided value.
std::vector<std::string_view> ReadListedTypes(const Objects& objects, const ShardClock& clock,
                                              const std::vector<std::string>& names);

// Clears the types of those objects for which `gate` refuses reads. `gate` may be null.
void ClearRefusedTypes(const ObjectGate* gate, const std::vector<std::string>& names,
                       std::vector<std::string_view>& types);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_LISTED_TYPES_H_
