// Helpers for the failure files that paxsim writes. Each file also describes the failure and gives
// the command that replays it.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_FAILURE_FILES_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_FAILURE_FILES_H_

#include <string>

#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/time_limit.h"
#include "sim/lib/shrink/shrink.h"

namespace paxsim {

// Writes the failure `failing` to `path`, with a replay command for `program`. `shrunk`
// means that every remaining fault and operation is necessary for the failure. If the file cannot
// be written, prints that to standard error and returns false.
bool WriteFailureFile(const FailureCase& failing, bool shrunk, const std::string& path,
                      const CommandContext& program);

// Reads the stored failure at `path`. An error names the file.
absl::StatusOr<FailureCase> ReadFailureFile(const std::string& path, const Subject& subject);

// Reads the stored failure at `path` into `*failing`, and prepares the program for it. If that
// fails, prints why and returns the exit code.
std::optional<int> OpenFailure(const std::string& path, const CommandContext& program,
                               FailureCase* failing);

// Runs `*failing`, which was read from `path`, and updates it with how it fails in this build.
// Returns an error if it passes.
absl::Status RefreshFailure(const std::string& path, FailureCase* failing,
                            const RunSettings& settings = {});

// Shrinks (minimizes) `failing` in at most `runs_max` runs and within `limit`, and shows the
// progress on standard error.
ShrinkResult ShrinkShowing(FailureCase failing, uint64_t runs_max, const TimeLimit& limit);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_FAILURE_FILES_H_
