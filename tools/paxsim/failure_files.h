// Helpers for the failure files that paxsim writes. Each file also describes the failure and gives
// the command that replays it.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_
#define PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_

#include <optional>
#include <string>

#include "sim/shrink/shrink.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::paxsim {

// Writes `failing` to `path`. `shrunk` means that every remaining fault and operation is necessary.
// If the file cannot be written, prints the reason to standard error and returns false.
bool WriteFailureFile(const sim::FailureCase& failing, bool shrunk, const std::string& path,
                      const std::string& program);

// Returns a text such as "2 fault events, 3 operations of clients, 1 choice by chance ...".
std::string SizeOf(const sim::FailureCase& failing);

// Shrinks `failing`, and shows the progress on standard error.
sim::ShrinkResult ShrinkShowing(sim::FailureCase failing, uint64_t runs_max);

// Activates the planted bug and everything else that `failing` needs. The result has the same
// meaning as that of SwitchBugOn.
std::optional<int> Prepare(const sim::FailureCase& failing, const std::string& source,
                           const Invocation& invocation);

// Activates the planted bug in this process and returns nullopt. If this binary has no planted
// bugs, replaces the process with paxsim_planted. Returns an exit code if that fails or if the name
// is unknown.
std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source,
                               const Invocation& invocation);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_
