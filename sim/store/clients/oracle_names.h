// The names under which the oracles of the RESP clients report violations.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_

namespace paxosstore::sim::resp {

inline constexpr char kRepliesMatchName[] = "replies match their commands";
inline constexpr char kPipelineOrderName[] = "pipelined commands run in order";
inline constexpr char kWatchSeesChangesName[] = "watch sees every change";
inline constexpr char kNotDoneIsTrueName[] = "not done is true";
inline constexpr char kWritesAreReadName[] = "acknowledged writes are read";
inline constexpr char kPlannedStopName[] = "a planned stop loses nothing";
inline constexpr char kJobsAreKeptName[] = "jobs are delivered once";
inline constexpr char kScansAreCompleteName[] = "scans are complete and end";
inline constexpr char kMessagesArriveName[] = "subscribers get every message";
inline constexpr char kPublishWaitsName[] = "publish follows earlier writes";
inline constexpr char kSubscribersCountedName[] = "every node counts all subscribers";
inline constexpr char kBoundedMemoryName[] = "memory for a connection is bounded";
inline constexpr char kLoginFirstName[] = "nothing runs before a login";
inline constexpr char kUserLimitsName[] = "users stay within their rights";
inline constexpr char kFloodIsHarmlessName[] = "a flood keeps no client out";
inline constexpr char kFreshScriptsName[] = "scripts get fresh times and numbers";
inline constexpr char kCutOffNodeName[] = "a cut-off node sends clients away";
inline constexpr char kClientsProgressName[] = "progress after healing";

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_ORACLE_NAMES_H_
