// How long a proposer waits after it has lost to another one.
#ifndef PAXOSSTORE_CORE_REPLICA_BACKOFF_H_
#define PAXOSSTORE_CORE_REPLICA_BACKOFF_H_

#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

// A random time around `mean`. The preferred replica of the object waits only a quarter as long. So
// one of two proposers that collide repeatedly gets through.
Duration BackoffDelay(const ShardCore& core, const Object& object, bool preferred, Duration mean);

// What to wait on top of that if a majority is `round_trip` away: the winner needs two round trips
// in peace. Within a region the usual backoff covers them. Beyond `resend_after`, the protocol
// notices the distance by itself (ObjectProtocol::Backoff).
Duration TimeForWinner(const ShardCore& core, Duration round_trip);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_BACKOFF_H_
