// Repeats a run in another process. That process has different heap contents and addresses, and may
// be a different build. The result must be the same.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_OTHER_PROCESS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_OTHER_PROCESS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/run/scenario.h"

namespace paxosstore::paxsim {

struct ProcessOutcome {
  int exit_code = 0;
  std::string output;  // Standard output and standard error together.
};

// Returns the path of the program `name` in the folder of this program.
std::string ProgramBeside(std::string_view name);

// Starts `program` and waits until it exits. Returns an error if it cannot be started or is killed
// by a signal.
absl::StatusOr<ProcessOutcome> RunProgram(const std::string& program,
                                          const std::vector<std::string>& arguments);

// A seed that has run in this process, with its command line.
struct SeedRun {
  std::string path;  // The path of the scenario.
  const sim::Scenario* scenario = nullptr;
  uint64_t seed = 1;
  std::vector<std::string> flags;  // The other flags of `paxsim run`.
  std::optional<Instant> until;    // The value of --until, which is also in `flags`.
  uint64_t trace_hash = 0;
};

// Runs the seed with `program` in another process. If `program` is empty, paxsim uses
// paxsim_planted and vice versa, unless only paxsim_planted can run the seed. Returns nullopt if
// the traces are equal. Otherwise returns the first difference, or the reason why the traces could
// not be compared.
std::optional<std::string> DifferenceInOtherProcess(const SeedRun& run, const std::string& program);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_OTHER_PROCESS_H_
