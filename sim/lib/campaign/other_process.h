// Repeats a run in another process. That process has different heap contents and addresses, and may
// be a different build. The result must be the same.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_OTHER_PROCESS_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_OTHER_PROCESS_H_

#include <paxsim/case.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace paxsim {

// Describes a run that this process has finished: the arguments that repeat it, and its trace hash.
struct SeedRun {
  NamedCase scenario;
  uint64_t seed = 1;
  std::vector<std::string> flags;  // the flags of `run`, apart from the path and the seed
  RunSettings settings;            // the settings that `flags` stand for
  uint64_t trace_hash = 0;
};

// Checks determinism by repeating `run` with the binary `program` in another process. If `program`
// is empty, the running binary repeats it.
// Returns nullopt if the traces are equal. Otherwise returns the first difference, or the reason
// why the traces could not be compared.
std::optional<std::string> DifferenceInOtherProcess(const SeedRun& run, const std::string& program);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_OTHER_PROCESS_H_
