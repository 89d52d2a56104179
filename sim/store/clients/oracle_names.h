// The names under which the oracles of the RESP clients report violations.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_

#include "sim/store/oracles/promise.h"

namespace paxosstore::sim::resp {

ORACLE_PROMISE(kRepliesMatchName, "replies match their commands",
               "Each command of a connection gets one reply, in the order of the commands and of "
               "the shape that Redis gives it.");
ORACLE_PROMISE(kPipelineOrderName, "pipelined commands run in order",
               "The commands of one connection on one object take effect in the order in which "
               "they were sent.");
ORACLE_PROMISE(kWatchSeesChangesName, "watch sees every change",
               "EXEC does not run if a watched key has changed since WATCH.");
ORACLE_PROMISE(kNotDoneIsTrueName, "not done is true",
               "A command that was answered with \"not done\" has no effect, even if it was split "
               "among several objects.");
ORACLE_PROMISE(kWritesAreReadName, "acknowledged writes are read",
               "A read returns the last acknowledged write of its key, or a later one.");
ORACLE_PROMISE(
    kPlannedStopName, "a planned stop loses nothing",
    "Without faults, a stop by SIGTERM or a change of members makes no outcome unknown.");
ORACLE_PROMISE(kJobsAreKeptName, "jobs are delivered once",
               "Each element that was pushed to a queue is popped once, or is still in the queue.");
ORACLE_PROMISE(kScansAreCompleteName, "scans are complete and end",
               "KEYS, SCAN and HSCAN return every name that existed throughout, and a scan ends "
               "whichever nodes serve it.");
ORACLE_PROMISE(
    kMessagesArriveName, "subscribers get every message",
    "Between healthy nodes, a subscriber gets each message once and in order, or is disconnected.");
ORACLE_PROMISE(
    kPublishWaitsName, "publish follows earlier writes",
    "A subscriber can read what the publisher wrote on the same connection before the message.");
ORACLE_PROMISE(kSubscribersCountedName, "every node counts all subscribers",
               "Between healthy nodes, the counts of PUBLISH and PUBSUB reflect every SUBSCRIBE "
               "and UNSUBSCRIBE that was confirmed before.");
ORACLE_PROMISE(kBoundedMemoryName, "memory for a connection is bounded",
               "A node pauses or closes a connection whose client does not read.");
ORACLE_PROMISE(kLoginFirstName, "nothing runs before a login",
               "If the node has a password, it executes no command of a client that has not logged "
               "in. In protected mode, it executes no command from another machine.");
ORACLE_PROMISE(kUserLimitsName, "users stay within their rights",
               "A user can do what its role and its key prefixes allow, and nothing else.");
ORACLE_PROMISE(kFloodIsHarmlessName, "a flood keeps no client out",
               "Connections that never log in do not keep out a client that has the password.");
ORACLE_PROMISE(kFreshScriptsName, "scripts get fresh times and numbers",
               "Successive scripts see increasing times and different random numbers.");
ORACLE_PROMISE(kCutOffNodeName, "a cut-off node sends clients away",
               "A node without a majority ends blocked commands, and does not claim all slots.");
inline constexpr char kClientsProgressName[] = "progress after healing";

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
