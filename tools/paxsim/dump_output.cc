#include "tools/paxsim/dump_output.h"

#include <cstdio>

#include "absl/strings/numbers.h"
#include "reports/store/dump/node_text.h"
#include "sim/kernel/check_guard.h"

namespace paxosstore::paxsim {

void DumpOutput::AddTo(const CliCommand& command) {
  command.Text(
      "--dump", &flag_,
      "Print the state of this node (1, 2 ... or all) at the end of the run: process, clock, "
      "links, disk, and each object in memory and on the platter. With --until T: at that time");
}

bool DumpOutput::Prepare(uint32_t nodes, sim::RunOptions* options) {
  if (flag_.empty()) return true;
  uint32_t node = 0;
  if (flag_ != "all") {
    if (!absl::SimpleAtoi(flag_, &node) || node == 0 || node > nodes) {
      std::fprintf(stderr, "--dump: %s: this run has %u %s; give a number from 1 to %u, or all\n",
                   flag_.c_str(), nodes, nodes == 1 ? "node" : "nodes", nodes);
      return false;
    }
    only_ = NodeId(node);
  }
  options->at_end = [this](sim::World& world) { LookAt(world); };
  return true;
}

void DumpOutput::LookAt(sim::World& world) {
  for (const NodeId node : world.nodes()) {
    if (only_.has_value() && node != *only_) continue;
    try {
      text_ += "\n" + reports::NodeText(world, node);
    } catch (const sim::CheckFailed& failed) {
      // After a failed assertion a process may be in any state.
      text_ += "n" + ToString(node) + " cannot be inspected: " + failed.message + "\n";
    }
  }
}

}  // namespace paxosstore::paxsim
