// The random choices that only RESP clients make. They are keyed like those of ClientDraws.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_PURPOSES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_PURPOSES_H_

#include "sim/lib/kernel/decisions.h"

namespace paxosstore::sim {

namespace purposes {
// The details of an operation that ScriptedOperation does not hold, such as the size of a scan.
inline constexpr Purpose kOperationDetails = Purpose("operation details").DefiningOperations();
// The protocol version of a connection, the way in which requests are sent, and all misbehaviour.
// Without these choices a client speaks RESP3 and behaves well, so a shrinker can remove them.
inline constexpr Purpose kClientManner("client manner");
// Whether an OperationKind::kPublish checks counts, and whether it uses a shard channel.
inline constexpr Purpose kPubsubForm = Purpose("pub/sub form").DefiningOperations();
}  // namespace purposes

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_PURPOSES_H_
