// A digest of a range of an object's elements (hash fields, table rows and so on). Replicas with
// equal elements get the same digest.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_DIGEST_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_DIGEST_H_

#include <cstdint>
#include <vector>

#include "core/elements/storage_engine.h"

namespace paxosstore {

// Returns the CRC-64 (ECMA-182) of the names and values in `elements`. REQUIRES: they are sorted by
// name, and none is a deletion.
uint64_t DigestOf(const std::vector<StorageEngine::Change>& elements);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_ELEMENT_DIGEST_H_
