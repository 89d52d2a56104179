// One failure, with everything that is needed to repeat it.
#ifndef PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
#define PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/store/run/run.h"

namespace paxosstore::sim {

struct FailureCase {
  // The failing scenario, normally with its settings, faults and client operations listed
  // explicitly (see WrittenOut).
  Scenario scenario;
  uint64_t seed = 0;
  std::optional<Instant> until;  // the virtual time at which the run stops; nullopt: no limit
  // The name of the planted (deliberate) bug to activate; empty: none.
  std::string bug;
  Failure failure;
  uint64_t trace_hash = 0;
};

// Runs the scenario with `seed` and returns its failure as a repeatable case, or nullopt if the run
// passes. The case lists the run's faults and client operations explicitly (WrittenOut) if a second
// run shows that it then fails in the same oracle. Otherwise the case keeps them random.
std::optional<FailureCase> Capture(const Scenario& scenario, uint64_t seed,
                                   const RunOptions& options = {});

RunReport Rerun(const FailureCase& failing, RunOptions options = {});

// Returns a string that is equal for failures that seem to have the same cause: the oracle and its
// message, without numbers and numbered names (k3, n2).
std::string SignatureOf(const Failure& failure);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_SHRINK_FAILURE_CASE_H_
