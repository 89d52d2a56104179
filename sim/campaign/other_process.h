// Repeats a run in another process. That process has different heap contents and addresses, and may
// be a different build. The result must be the same.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_OTHER_PROCESS_H_
#define PAXOSSTORE_SIM_CAMPAIGN_OTHER_PROCESS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/run/scenario.h"

namespace paxosstore::paxsim {

// Describes a run that this process has finished: the arguments that repeat it, and its trace hash.
struct SeedRun {
  std::string path;  // The path of the scenario.
  const sim::Scenario* scenario = nullptr;
  uint64_t seed = 1;
  std::vector<std::string> flags;  // the flags of `paxsim run`, apart from the path and the seed
  // The virtual time at which the run stops early, if any. It is the value of --until in `flags`.
  std::optional<Instant> until;
  uint64_t trace_hash = 0;
};

// Checks determinism by repeating `run` with the binary `program` in another process. If `program`
// is empty, paxsim uses paxsim_planted and vice versa, unless only paxsim_planted can run the seed.
// Returns nullopt if the traces are equal. Otherwise returns the first difference, or the reason
// why the traces could not be compared.
std::optional<std::string> DifferenceInOtherProcess(const SeedRun& run, const std::string& program);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_OTHER_PROCESS_H_
