// Helpers for the failure files that paxsim writes. Each file also describes the failure and gives
// the command that replays it.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_
#define PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_

#include <optional>
#include <string>

#include "sim/shrink/shrink.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::paxsim {

// Writes the failure `failing` to `path`, with a replay command for the binary `program`. `shrunk`
// means that every remaining fault and operation is necessary for the failure. If the file cannot
// be written, prints that to standard error and returns false.
bool WriteFailureFile(const sim::FailureCase& failing, bool shrunk, const std::string& path,
                      const std::string& program);

// Describes the size of `failing`, as in "2 fault events, 3 operations of clients, 3 nodes, ...".
std::string SizeOf(const sim::FailureCase& failing);

// Shrinks (minimizes) `failing` in at most `runs_max` runs, and shows the progress on standard
// error.
sim::ShrinkResult ShrinkShowing(sim::FailureCase failing, uint64_t runs_max);

// Prepares this process to replay `failing`: activates its planted bug, and restarts as
// paxsim_planted if this binary lacks a feature that it needs. Returns nullopt on success, and
// otherwise an exit code. `source` names the origin of `failing` in error messages.
std::optional<int> Prepare(const sim::FailureCase& failing, const std::string& source,
                           const Invocation& invocation);

// Activates the planted (deliberate) bug named `bug`, unless the name is empty, and returns
// nullopt. If this binary has no planted bugs, replaces the process with paxsim_planted. Returns an
// exit code if that fails or the name is unknown. `source` is the prefix of the error message.
std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source,
                               const Invocation& invocation);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_FAILURE_FILES_H_
