// Judges a run of real nodes by what its clients saw.
#ifndef PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_
#define PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_

#include <paxsim/fault.h>
#include <paxsim/judge.h>

#include <cstdint>
#include <string>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/model/history/recorded_history.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

// Splits the history of each object into one history per key, because small histories are faster to
// check and linearizability holds if it holds for each key. An object with a request on several
// keys is not split.
sim::RecordedHistory SplitByKey(sim::RecordedHistory history);

// Adds wall-clock bounds to the operations in `*history`, so that the checker detects keys that
// expire early. Does nothing if the injected faults `done` include a clock fault. `began_ms` is the
// Unix time in milliseconds at the start of the run.
void AddWallTimes(const sim::FaultPlan& done, int64_t began_ms, sim::RecordedHistory* history);

// Checks that `history` is linearizable, and reports violations and commands that the reference
// model lacks to `judge`. Returns the keys that could not be decided within the search `budget`.
std::vector<std::string> CheckHistory(const sim::RecordedHistory& history, uint64_t budget,
                                      sim::Judge* judge);

// Returns true if the injected faults `done` left the disks of a majority of nodes undamaged, or if
// the scenario's nodes repair damage. Only then is the cluster required to make progress.
bool MajorityUndamaged(const sim::FaultPlan& done, const sim::Scenario& scenario);

// Returns true if the scenario allows this oracle to fail.
bool MayFail(const sim::Scenario& scenario, const std::string& oracle);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_
