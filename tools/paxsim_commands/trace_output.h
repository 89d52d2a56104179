// Implements --trace of `paxsim run` and `paxsim replay`, which writes the events of the run as an
// HTML page or as a Perfetto trace.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TRACE_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TRACE_OUTPUT_H_

#include <string>

#include "sim/lib/trace/trace.h"
#include "tools/command_line/command_line.h"
#include "tools/paxsim_commands/hooks.h"

namespace paxosstore::paxsim {

class TraceOutput {
 public:
  // `hooks` must outlive this object.
  explicit TraceOutput(const CommandHooks* hooks) : hooks_(hooks) {}

  // Adds the flag --trace to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  // Sets `*recording` to the trace that the run should fill, or leaves it unchanged if no trace was
  // requested. Prints an error and returns false if the file name has an unknown extension.
  [[nodiscard]] bool Prepare(sim::Trace** recording);
  // Writes the recorded trace, if one was requested, and prints the file's name. `replay` is the
  // command that repeats the run. Prints an error and returns false if the write fails.
  [[nodiscard]] bool Write(const std::string& replay);

 private:
  const CommandHooks* const hooks_;
  std::string path_;  // The file to write the trace to; empty if none was requested.
  sim::Trace trace_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_TRACE_OUTPUT_H_
