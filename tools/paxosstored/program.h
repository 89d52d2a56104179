// The program paxosstored as a function of a System, for real and simulated machines.
#ifndef PAXOSSTORE_TOOLS_PAXOSSTORED_PROGRAM_H_
#define PAXOSSTORE_TOOLS_PAXOSSTORED_PROGRAM_H_

#include <string>
#include <vector>

#include "core/runtime/system.h"

namespace paxosstore {

class ShardTap;

// Runs paxosstored with `arguments`, which do not include the program's name. Returns the exit
// code: 0 after a planned stop, 1 after a failure, and 2 for bad usage or a bad configuration.
// The node reports `version` to clients. The simulator passes a constant, so that a run does not
// depend on the name of the commit. `tap` observes the shards, if it is not null.
int RunPaxosstored(System& system, const std::vector<std::string>& arguments,
                   const std::string& version, ShardTap* tap = nullptr);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TOOLS_PAXOSSTORED_PROGRAM_H_
