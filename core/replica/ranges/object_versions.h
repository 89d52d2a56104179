// Describes objects for a comparison without loading them. The store's directory alone is not
// enough for that, because memory may know that a stored vote is chosen.
#ifndef PAXOSSTORE_CORE_REPLICA_RANGES_OBJECT_VERSIONS_H_
#define PAXOSSTORE_CORE_REPLICA_RANGES_OBJECT_VERSIONS_H_

#include <cstdint>
#include <optional>

#include "core/messages/range_messages.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

// Returns the newest entry of the object that this replica knows to be chosen.
inline EntryId KnownVersion(const Objects& objects, const EntryStore::Summary& stored) {
  return stored.voted ? objects.rows.Version(stored.object) : stored.chosen;
}

inline ObjectVersion DescribeVersion(const Objects& objects, const EntryStore::Summary& stored) {
  const EntryId version = KnownVersion(objects, stored);
  const bool is_undecided = stored.voted && version == stored.chosen;
  return {std::string(stored.object), version, is_undecided ? stored.fingerprint : 0};
}

// Returns nullopt if the default object of `slot` has no record.
inline std::optional<EntryStore::Summary> SummaryOfDefault(const EntryStore& store, uint32_t slot) {
  if (store.counts().defaults == 0) return std::nullopt;
  return store.SummaryOf(DefaultObjectOf(slot));
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RANGES_OBJECT_VERSIONS_H_
