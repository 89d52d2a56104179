#include "tools/paxsim/dump_output.h"

#include <paxsim/check_guard.h>
#include <paxsim/story_text.h>

#include <cstdio>

#include "absl/strings/numbers.h"
#include "reports/store/dump/node_text.h"

namespace paxosstore::sim {

void DumpOutput::AddTo(const CliCommand& command) {
  command.Text(
      "--dump", &flag_,
      "Print the state of this node (1, 2 ... or all) at the end of the run: process, clock, "
      "links, disk, each object in memory and on the platter, waiting requests, timers, and its "
      "last decisions and file operations. With --until T: at that time");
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
  }
  for (uint32_t i = 1; i <= nodes; ++i) {
    if (node == 0 || node == i) states_[NodeId(i)] = "";
  }
  options->at_end = [this](sim::World& world) { LookAt(world); };
  return true;
}

std::string DumpOutput::Text(const sim::Trace& trace) const {
  std::string text;
  for (const auto& [node, state] : states_) {
    text += "\n" + (state.empty() ? "n" + ToString(node) + " at " + ToString(trace.end.time) + "\n"
                                  : state);
    text += sim::NodeActivityText(trace, node);
  }
  return text;
}

void DumpOutput::LookAt(sim::World& world) {
  for (auto& [node, text] : states_) {
    try {
      text = reports::NodeText(world, node);
    } catch (const sim::CheckFailed& failed) {
      // After a failed assertion a process may be in any state.
      text = "n" + ToString(node) + " cannot be inspected: " + failed.message + "\n";
    }
  }
}

}  // namespace paxosstore::sim
