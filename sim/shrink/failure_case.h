// One failure, with everything that is needed to repeat it.
#ifndef PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
#define PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/run/run.h"

namespace paxosstore::sim {

struct FailureCase {
  Scenario scenario;  // written out: no swarm, no random faults, a script for the clients
  uint64_t seed = 0;
  std::optional<Instant> until;  // the end of the run
  std::string bug;               // the active planted bug; empty: none
  Failure failure;
  uint64_t trace_hash = 0;
};

// Runs the scenario with the seed, writes it out, and runs the result again. Returns nullopt if the
// first run passes. If the written-out scenario does not fail in the same way, the case has the
// original scenario.
std::optional<FailureCase> Capture(const Scenario& scenario, uint64_t seed,
                                   const RunOptions& options = {});

RunReport Rerun(const FailureCase& failing, RunOptions options = {});

// Returns a string that is equal for failures that seem to have the same cause: the oracle and its
// message, without numbers and numbered names (k3, n2).
std::string SignatureOf(const Failure& failure);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
