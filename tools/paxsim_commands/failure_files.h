// Helpers for the failure files that paxsim writes. Each file also describes the failure and gives
// the command that replays it.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_

#include <string>

#include "sim/lib/shrink/shrink.h"
#include "tools/paxsim_commands/commands.h"
#include "tools/paxsim_commands/time_limit.h"

namespace paxosstore::paxsim {

// Writes the failure `failing` to `path`, with a replay command for `program`. `shrunk`
// means that every remaining fault and operation is necessary for the failure. If the file cannot
// be written, prints that to standard error and returns false.
bool WriteFailureFile(const sim::FailureCase& failing, bool shrunk, const std::string& path,
                      const Program& program);

// Reads the stored failure at `path`. An error names the file.
absl::StatusOr<sim::FailureCase> ReadFailureFile(const std::string& path,
                                                 const sim::Subject& subject);

// Reads the stored failure at `path` into `*failing`, and prepares the program for it. If that
// fails, prints why and returns the exit code.
std::optional<int> OpenFailure(const std::string& path, const Program& program,
                               sim::FailureCase* failing);

// Runs `*failing`, which was read from `path`, and updates it with how it fails in this build.
// Returns an error if it passes.
absl::Status RefreshFailure(const std::string& path, sim::FailureCase* failing,
                            const sim::RunSettings& settings = {});

// Shrinks (minimizes) `failing` in at most `runs_max` runs and within `limit`, and shows the
// progress on standard error.
sim::ShrinkResult ShrinkShowing(sim::FailureCase failing, uint64_t runs_max,
                                const TimeLimit& limit);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_FAILURE_FILES_H_
