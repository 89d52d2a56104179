// This file declares the oracles of RESP clients that several files check. Every other oracle is
// declared beside its check.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_

#include "sim/store/oracles/promise.h"

namespace paxosstore::sim::resp {

ORACLE_PROMISE(kRepliesMatchName, "replies match their commands",
               "Each command of a connection gets one reply, in the order of the commands, and it "
               "is the reply that the earlier commands call for.");
ORACLE_PROMISE(
    kPlannedStopName, "a planned stop loses nothing",
    "Without faults, a stop by SIGTERM or a change of members makes no outcome unknown.");
ORACLE_PROMISE(kJobsAreKeptName, "jobs are delivered once",
               "Each element that was pushed to a queue is popped once, or is still in the queue.");
ORACLE_PROMISE(
    kMessagesArriveName, "subscribers get every message",
    "Between healthy nodes, a subscriber gets each message once and in order, or is disconnected.");
ORACLE_PROMISE(kLoginFirstName, "nothing runs before a login",
               "If the node has a password, it executes no command of a client that has not logged "
               "in. In protected mode, it executes no command from another machine.");
ORACLE_PROMISE(kUserLimitsName, "users stay within their rights",
               "A user can do what its role and its key prefixes allow, and nothing else.");
ORACLE_PROMISE(kCutOffNodeName, "a cut-off node sends clients away",
               "A node without a majority ends blocked commands, and does not claim all slots.");
inline constexpr char kClientsProgressName[] = "progress after healing";

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
