// paxsim: runs the store in the simulator. See `paxsim --help`.
#include <cstdio>
#include <string_view>

#include "tools/paxsim/commands.h"

// jemalloc reads this variable. Freed memory is kept because the next run needs it again, and the
// kernel would have to clear pages that were returned to it. Huge pages save 10 to 20 % of the
// time.
extern "C" {
extern const char* malloc_conf;
const char* malloc_conf = "dirty_decay_ms:-1,muzzy_decay_ms:-1,thp:always,metadata_thp:always";
}

int main(int argc, char** argv) {
  using namespace paxosstore::paxsim;
  paxosstore::CommandLine line(
      "Runs a cluster of the store in one thread and in virtual time. A seed decides all faults.\n"
      "Oracles check that the store keeps its promises.",
      "paxsim");
  const Invocation invocation{argv[0], argv};
  AddRun(line, invocation);
#ifndef PAXOSSTORE_PLANTED_BUGS
  AddReal(line, invocation);
  AddCalibrate(line);
#endif
  AddCampaign(line, invocation);
  AddMerge(line);
  AddReplay(line, invocation);
  AddShrink(line, invocation);
  AddBugs(line, invocation);
  AddExplore(line, invocation);
#ifndef PAXOSSTORE_PLANTED_BUGS
  AddCheck(line);
#endif
  line.Footer(
      "Exit codes: 0 passed, 1 a failure was found, 2 bad usage or a bad file, 3 undecided "
      "(check),\n128 + N ended early by signal N (campaign).");
  if (argc > 1 && argv[1] == std::string_view("mutants")) {
    return line.Refuse("mutants", "this command is now called bugs");
  }
  const int code = line.Run(argc, argv);
  if (code != kPassed || (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)) return code;
  std::fputs("the standard output cannot be written\n", stderr);
  return kBadUsage;
}
