// The names of the oracles whose promises a user states in a scenario or a test. Such a promise
// holds only under the load and the faults that come with it, so shrinking has to keep those
// (sim/lib/shrink/premises.h).
#ifndef PAXOSSTORE_SIM_LIB_RUN_STATED_ORACLES_H_
#define PAXOSSTORE_SIM_LIB_RUN_STATED_ORACLES_H_

namespace paxosstore::sim {

// The first line of such a failure names the bound (latency_bound.h).
inline constexpr char kLatencyBoundName[] = "latency bound";
// The first line of such a failure is the name of the condition that a client has found false.
inline constexpr char kAlwaysName[] = "always";
// From its second line on, such a failure lists the expected outcomes, the actual one, and the
// writes that could affect it, without any times.
inline constexpr char kExpectedAnswerName[] = "expected answer";
// The words for the two outcomes of a request that are not answers.
inline constexpr char kUnknownOutcome[] = "unknown", kNotDoneOutcome[] = "not done";

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_RUN_STATED_ORACLES_H_
