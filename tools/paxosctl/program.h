// paxosctl as a function of System, so that it runs on a real machine and on a simulated one.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

// Runs one command of paxosctl, and returns its exit code. `arguments` is the command line without
// the program's name. Calls share no state, so several may run at once.
int RunPaxosctl(System& system, const std::vector<std::string>& arguments);

// An RdbFileServer serves the keys of the RDB file at `path` while it calls `use` with the server's
// URL. It returns the result of `use`, or the reason why the file cannot be served.
using UseRedisUrl = absl::FunctionRef<absl::StatusOr<int>(const std::string& url)>;
using RdbFileServer = absl::StatusOr<int> (*)(const std::string& path, UseRedisUrl use);

// Like RunPaxosctl, but `paxosctl import` also takes RDB files, unless `serve_file` is null.
int RunPaxosctlWith(RdbFileServer serve_file, System& system,
                    const std::vector<std::string>& arguments);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_
