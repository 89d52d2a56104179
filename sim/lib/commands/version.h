// The commit that the running program was built from (cmake/Commit.cmake).
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_VERSION_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_VERSION_H_

#include <string>

namespace paxsim {

// Returns the abbreviated commit, with a + if there were uncommitted changes, or "unknown". For a
// user of the installed library, this is the commit of the user's project.
std::string ProgramCommit();

// Returns the text of --version, such as "paxsim 1.0.0 (commit 5821e22)".
std::string ProgramVersion(const std::string& name);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_VERSION_H_
