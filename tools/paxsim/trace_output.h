// `--trace` of run and replay: writes the run as a page or for Perfetto.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_TRACE_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_TRACE_OUTPUT_H_

#include <string>

#include "sim/run/run.h"
#include "sim/trace/trace.h"
#include "tools/command_line/command_line.h"

namespace paxosstore::paxsim {

class TraceOutput {
 public:
  // Adds the flag to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  // Call this before the run. If the file cannot be written, prints the reason to standard error
  // and returns false.
  [[nodiscard]] bool Prepare(sim::RunOptions* options);
  // Like the overload above, for callers that have no RunOptions. `*recording` is null if no file
  // was requested.
  [[nodiscard]] bool Prepare(sim::Trace** recording);
  // Call this after the run. Writes the file, if one was requested, and prints its name. Reports
  // errors as Prepare does.
  [[nodiscard]] bool Write(const std::string& replay);

 private:
  std::string path_;  // Empty if no trace was requested.
  sim::Trace trace_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_TRACE_OUTPUT_H_
