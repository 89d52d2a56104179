// Judges a run of real nodes by what its clients saw.
#ifndef PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_
#define PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/faults/fault.h"
#include "sim/run/scenario.h"
#include "sim/store/history/recorded_history.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::paxsim::real {

// Returns the same history with an entry for each key instead of each object. A history is
// linearizable if that of each key is, and two small ones are decided sooner than one large one.
// Objects with requests on several keys stay whole.
sim::RecordedHistory SplitByKey(sim::RecordedHistory history);

// Tells the checker that no key may expire before its time to live is over, unless `done` has a
// clock fault. `began_ms` is the Unix time in milliseconds at the start of the run.
void AddWallTimes(const sim::FaultPlan& done, int64_t began_ms, sim::RecordedHistory* history);

// Checks the history with the simulator's checker. RESP answers have no versions, so the checker
// needs its search more often. Returns the keys on which the checker gave up. A command that the
// model lacks is a failure.
std::vector<std::string> CheckHistory(const sim::RecordedHistory& history, uint64_t budget,
                                      sim::Judge* judge);

// Returns false if too many disks were damaged to guarantee progress. Wrong answers are not allowed
// even then. As in the simulator, damage does not count where nodes repair it.
bool MajorityUndamaged(const sim::FaultPlan& done, const sim::Scenario& scenario);

// Returns true if the scenario allows this oracle to fail.
bool MayFail(const sim::Scenario& scenario, const std::string& oracle);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_VERDICT_H_
