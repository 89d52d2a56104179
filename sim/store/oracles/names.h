// The names under which oracles report failures. The table in sim/store/README.md describes each of
// them.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_

namespace paxosstore::sim {

inline constexpr const char* kOracleNames[] = {
    "WATCH isolates",
    "a full disk ends nobody",
    "all requests end",
    "an engine keeps what it has told",
    "an engine returns what it was given",
    "an idle cluster is quiet",
    "answers are prompt",
    "background work ends",
    "ballots are legal",
    "budgets kept",
    "changes of members are safe",
    "changes of members end",
    "check",
    "chosen never forgotten",
    "damage is noticed",
    "durable before visible",
    "elements agree",
    "exactly once",
    "failover is quick",
    "forwarding rules",
    "latency bound",
    "layout rules",
    "linearizability",
    "listings are complete",
    "log and engine keep the elements",
    "no gap",
    "no needless transfers",
    "old generations are fenced",
    "one chosen value",
    "one value per ballot",
    "pipelines keep their order",
    "planned changes are clean",
    "power-cut recoverable",
    "progress after healing",
    "promises monotone",
    "reads have a quorum",
    "removal changes nothing",
    "repair ends under load",
    "repair is complete",
    "repair keeps its pace",
    "replicas converge",
    "requests stay in their region",
    "size limit",
    "something is acknowledged",
    "space is given back",
    "storage recovers",
    "the log returns what it was given",
    "the time is right",
    "the wire carries messages",
    "views within actual",
    "votes are remembered",
    "waiters wake",
    "writers take turns",
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NAMES_H_
