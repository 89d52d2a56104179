// Implements --trace of `paxsim run` and `paxsim replay`, which writes the events of the run as an
// HTML page or as a Perfetto trace.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_TRACE_OUTPUT_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_TRACE_OUTPUT_H_

#include <paxsim/runtime/command_line.h>
#include <paxsim/trace.h>

#include <string>

#include "sim/lib/commands/hooks.h"

namespace paxsim {

class TraceOutput {
 public:
  // `hooks` must outlive this object.
  explicit TraceOutput(const CommandHooks* hooks) : hooks_(hooks) {}

  // Adds the flag --trace to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  // Sets `*recording` to the trace that the run should fill, or leaves it unchanged if no trace was
  // requested. Prints an error and returns false if the file name has an unknown extension.
  [[nodiscard]] bool Prepare(Trace** recording);
  // Writes the recorded trace, if one was requested, and prints the file's name. `replay` is the
  // command that repeats the run. Prints an error and returns false if the write fails.
  [[nodiscard]] bool Write(const std::string& replay);

 private:
  const CommandHooks* const hooks_;
  std::string path_;  // The file to write the trace to; empty if none was requested.
  Trace trace_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_TRACE_OUTPUT_H_
