// paxsim: runs the store in the simulator. See `paxsim --help`.
#include <string_view>

#include "sim/store/run/run.h"
#include "tools/paxosctl/program.h"
#include "tools/paxosstored/program.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/store_hooks.h"

// jemalloc reads this variable. Freed memory is kept because the next run needs it again, and the
// kernel would have to clear pages that were returned to it. Huge pages save 10 to 20 % of the
// time.
extern "C" {
extern const char* malloc_conf;
const char* malloc_conf = "dirty_decay_ms:-1,muzzy_decay_ms:-1,thp:always,metadata_thp:always";
}

int main(int argc, char** argv) {
  using namespace paxosstore::sim;
  paxosstore::CommandLine line(
      "Runs a cluster of the store in one thread and in virtual time. A seed decides all faults.\n"
      "Oracles check that the store keeps its promises.",
      "paxsim");
  const auto paxosstored = [](paxosstore::System& system, const std::vector<std::string>& flags,
                              paxosstore::ShardTap* tap) {
    return paxosstore::RunPaxosstored(system, flags, "simulated", tap);
  };
  paxosstore::sim::SetNodePrograms({paxosstored, paxosstore::admin::RunPaxosctl});
  StoreHooks hooks(argv[0]);
  const CommandContext program{argv[0], &hooks.subject(), &hooks};
  AddRun(line, program);
  AddReal(line, argv[0]);
  AddCalibrate(line);
  AddCampaign(line, program);
  AddMerge(line, program);
  AddCompare(line, program);
  AddReplay(line, program);
  AddShrink(line, program);
  AddWhy(line, program);
  AddDebug(line, program);
  AddBugs(line);
  AddExplore(line, argv[0]);
  AddCheck(line);
  line.Footer(
      "Exit codes: 0 passed, 1 a failure was found, 2 bad usage or a bad file, 3 undecided "
      "(check, run),\n125 this build cannot run the file (replay), 128 + N ended early by signal "
      "N.");
  if (argc > 1 && argv[1] == std::string_view("mutants")) {
    return line.Refuse("mutants", "this command is now called bugs");
  }
  return RunCommandLine(line, argc, argv);
}
