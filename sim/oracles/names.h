// The names under which oracles report failures. The table in sim/README.md describes each of them.
#ifndef PAXOSSTORE_SIM_ORACLES_NAMES_H_
#define PAXOSSTORE_SIM_ORACLES_NAMES_H_

namespace paxosstore::sim {

inline constexpr const char* kOracleNames[] = {
    "WATCH isolates",
    "a full disk ends nobody",
    "all requests end",
    "an engine keeps what it has told",
    "an idle cluster is quiet",
    "background work ends",
    "ballots are legal",
    "budgets kept",
    "changes of members are safe",
    "changes of members end",
    "check",
    "chosen never forgotten",
    "durable before visible",
    "elements agree",
    "exactly once",
    "latency bound",
    "layout rules",
    "linearizability",
    "listings are complete",
    "no gap",
    "no needless transfers",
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
    "replicas converge",
    "requests stay in their region",
    "size limit",
    "something is acknowledged",
    "storage recovers",
    "the time is right",
    "the wire carries messages",
    "views within actual",
    "votes are remembered",
    "waiters wake",
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_NAMES_H_
