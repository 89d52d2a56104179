// This header imports the command-line parser and the progress line of the simulator library.
#ifndef PAXOSSTORE_CORE_RUNTIME_CONSOLE_H_
#define PAXOSSTORE_CORE_RUNTIME_CONSOLE_H_

#include <paxsim/runtime/command_line.h>
#include <paxsim/runtime/progress_line.h>

#include "core/runtime/runtime.h"

namespace paxosstore {

using paxsim::Argument;
using paxsim::CliCommand;
using paxsim::CommandLine;
using paxsim::ProgressLine;
using paxsim::ShellQuoted;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_RUNTIME_CONSOLE_H_
