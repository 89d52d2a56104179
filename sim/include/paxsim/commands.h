// The complete command line for the binary of a program under test.
#ifndef PAXSIM_COMMANDS_H_
#define PAXSIM_COMMANDS_H_

#include <paxsim/case.h>

#include <string>

namespace paxsim {

// Parses the arguments, runs `run`, `campaign`, `merge`, `replay` or `shrink` on the cases of
// `subject`, and returns the exit code (sim/lib/campaign/exit_codes.h). `about` is the first
// paragraph of --help.
int RunCommands(int argc, char** argv, const Subject& subject, const std::string& about);

}  // namespace paxsim

#endif  // PAXSIM_COMMANDS_H_
