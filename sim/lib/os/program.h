// Finds and runs other programs.
#ifndef PAXOSSTORE_SIM_LIB_OS_PROGRAM_H_
#define PAXOSSTORE_SIM_LIB_OS_PROGRAM_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxosstore::paxsim {

struct ProcessOutcome {
  int exit_code = 0;
  std::string output;  // Standard output and standard error together.
};

// Returns the path of the binary `name` in the directory of the running binary.
std::string ProgramBeside(std::string_view name);

// Starts `program` and waits until it exits. Returns an error if it cannot be started or is killed
// by a signal.
absl::StatusOr<ProcessOutcome> RunProgram(const std::string& program,
                                          const std::vector<std::string>& arguments);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_LIB_OS_PROGRAM_H_
