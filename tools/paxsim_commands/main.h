// The complete command line for the binary of a program under test.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_MAIN_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_MAIN_H_

#include <string>

#include "sim/lib/run/subject.h"

namespace paxosstore::paxsim {

// Parses the arguments, runs `run`, `campaign`, `merge`, `replay` or `shrink` on the cases of
// `subject`, and returns the exit code (sim/lib/campaign/exit_codes.h). `about` is the first
// paragraph of --help.
int RunCommands(int argc, char** argv, const sim::Subject& subject, const std::string& about);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_MAIN_H_
