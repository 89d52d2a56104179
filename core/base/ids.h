// Strongly typed ids, so that the compiler rejects a call that mixes up two kinds of id.
#ifndef PAXOSSTORE_CORE_BASE_IDS_H_
#define PAXOSSTORE_CORE_BASE_IDS_H_

#include <cstdint>

#include "core/base/imports.h"

namespace paxosstore {

// Identifies a shard, which is a partition of the objects. Ids start at 0, and mean the same
// partition on all nodes.
using ShardId = paxsim::ShardNumber;
// The position of an entry in an object's replicated log (PaxosLog). Positions start at 1, and 0
// means before the first entry. The position of the newest chosen entry is the object's version.
using EntryId = paxsim::EntryNumber;
// Counts how often a node has started a shard, from 1. The new number is made durable before the
// shard does anything else.
using Incarnation = Id<struct IncarnationTag, uint64_t>;
// Counts how often a node's replica of a shard has lost its Paxos promises and votes, for example
// with a disk. The other replicas treat each generation as a new acceptor.
using Generation = Id<struct GenerationTag, uint32_t>;
// Numbers the successive memberships of a shard. 0 is the membership with which the cluster was
// bootstrapped, and each change increases the number.
using ConfigurationId = Id<struct ConfigurationTag, uint32_t>;
// Identifies a client that numbers its requests, so that retries can be de-duplicated. 0 means an
// anonymous client, whose requests are not de-duplicated.
using ClientId = Id<struct ClientTag, uint64_t>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_IDS_H_
