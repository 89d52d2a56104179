// Lists the names of the objects that a replica holds, one page at a time. The pages serve KEYS and
// SCAN, a replica that has lost its disk and asks which objects exist, and the state transfer after
// a change of members.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_NAMES_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_NAMES_H_

#include <optional>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/messages/message.h"
#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

// Lists the page of objects in `store` that `query` asks for, keeping those for which `counts`
// returns true. If `query.with_keys` is set, lists only objects that may have keys. That includes
// objects with a pending entry, which may create a key.
ListReply NamesHeld(const EntryStore& store, const ListQuery& query,
                    absl::FunctionRef<bool(std::string_view object)> counts);

// Returns the fingerprint of `range`, or nullopt if this replica cannot confirm reads with it, for
// example because it may have lost votes.
std::optional<uint64_t> FingerprintForReads(const EntryStore& store, const Members& members,
                                            Places range);

// Lists the page that `query` asks for, of the objects that both this replica and `other` hold. The
// reply also carries this replica's key counts.
ListReply ListShared(const EntryStore& store, const Members& members, const Objects& objects,
                     NodeId other, const ListQuery& query);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_NAMES_H_
