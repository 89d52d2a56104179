// Helpers for the failure files that paxsim writes. Each file also describes the failure and gives
// the command that replays it.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_

#include <string>

#include "sim/shrink/shrink.h"
#include "tools/paxsim_commands/commands.h"

namespace paxosstore::paxsim {

// Writes the failure `failing` to `path`, with a replay command for `program`. `shrunk`
// means that every remaining fault and operation is necessary for the failure. If the file cannot
// be written, prints that to standard error and returns false.
bool WriteFailureFile(const sim::FailureCase& failing, bool shrunk, const std::string& path,
                      const Program& program);

// Reads the stored failure at `path`. An error names the file.
absl::StatusOr<sim::FailureCase> ReadFailureFile(const std::string& path,
                                                 const sim::Subject& subject);

// Shrinks (minimizes) `failing` in at most `runs_max` runs, and shows the progress on standard
// error.
sim::ShrinkResult ShrinkShowing(sim::FailureCase failing, uint64_t runs_max);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_
