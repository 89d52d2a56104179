// Implements --dump of `paxsim run` and `paxsim replay`, which prints the state of the nodes at the
// end of the run.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_

#include <cstdint>
#include <map>
#include <string>

#include "core/runtime/console.h"
#include "sim/store/run/run.h"

namespace paxosstore::sim {

class DumpOutput {
 public:
  // Adds the flag --dump to `command`. This object must outlive the command line.
  void AddTo(const CliCommand& command);
  bool wanted() const { return !flag_.empty(); }
  // Sets `options` so that a run with `nodes` nodes captures their state at its end. If --dump
  // names a node that does not exist, prints the reason to standard error and returns false.
  [[nodiscard]] bool Prepare(uint32_t nodes, sim::RunOptions* options);
  // Returns the state of the nodes at the end of the run that `trace` has recorded.
  std::string Text(const sim::Trace& trace) const;

 private:
  void LookAt(sim::World& world);

  std::string flag_;  // The value of --dump: a node id, "all", or empty for no dump.
  // The nodes to print, each with the state of its shards. That text stays empty for whole nodes.
  std::map<NodeId, std::string> states_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_DUMP_OUTPUT_H_
