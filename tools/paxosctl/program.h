// paxosctl as a function of System, so that it runs on a real machine and on a simulated one.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_

#include <string>
#include <vector>

#include "core/runtime/system.h"

namespace paxosstore::admin {

// Runs one command of paxosctl, and returns its exit code. `arguments` is the command line without
// the program's name. Calls share no state, so several may run at once.
int RunPaxosctl(System& system, const std::vector<std::string>& arguments);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_PROGRAM_H_
