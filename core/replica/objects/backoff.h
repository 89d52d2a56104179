// How long a proposer waits after it has lost to another one.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_BACKOFF_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_BACKOFF_H_

#include "core/replica/context/shard_options.h"
#include "core/replica/objects/object.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Returns a random delay around `mean` for a proposer that was preempted. If `preferred` is set, as
// it is for one replica of each object, the delay is a quarter as long. So one of two proposers
// that collide repeatedly gets through.
Duration BackoffDelay(const ShardOptions& options, Random& random, const Object& object,
                      bool preferred, Duration mean);

// Returns the extra backoff that leaves a competing proposer two undisturbed round trips, if a
// majority is `round_trip` away. It is zero if `round_trip` is within ShardOptions::backoff, and at
// most twice ShardOptions::resend_after or a quarter of the request timeout, whichever is longer.
Duration TimeForWinner(const ShardOptions& options, Duration round_trip);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_BACKOFF_H_
