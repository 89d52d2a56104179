// `--dump` of run and replay: prints the state of nodes at the end of the run.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_

#include <cstdint>
#include <optional>
#include <string>

#include "sim/run/run.h"
#include "tools/command_line/command_line.h"

namespace paxosstore::paxsim {

class DumpOutput {
 public:
  // Adds the flag to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  bool wanted() const { return !flag_.empty(); }
  // Call this before a run with `nodes` nodes. If the flag names a node that does not exist, prints
  // the reason to standard error and returns false.
  [[nodiscard]] bool Prepare(uint32_t nodes, sim::RunOptions* options);
  // Call this after the run.
  void Print() const;

 private:
  void LookAt(sim::World& world);

  std::string flag_;  // Empty if no dump was requested.
  std::optional<NodeId> only_;
  std::string text_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
