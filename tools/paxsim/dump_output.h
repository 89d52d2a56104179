// Implements --dump of `paxsim run` and `paxsim replay`, which prints the state of the nodes at the
// end of the run.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/store/run/run.h"
#include "tools/command_line/command_line.h"

namespace paxosstore::paxsim {

class DumpOutput {
 public:
  // Adds the flag --dump to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  bool wanted() const { return !flag_.empty(); }
  // Sets `options` so that a run with `nodes` nodes captures their state at its end. If --dump
  // names a node that does not exist, prints the reason to standard error and returns false.
  [[nodiscard]] bool Prepare(uint32_t nodes, sim::RunOptions* options);
  // Returns the state of the nodes that was captured at the end of the run, or "".
  const std::string& text() const { return text_; }

 private:
  void LookAt(sim::World& world);

  std::string flag_;  // The value of --dump: a node id, "all", or empty for no dump.
  std::optional<NodeId> only_;
  std::string text_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
