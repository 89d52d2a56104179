// paxsim-guest: runs simulated nodes in a separate process, for the simulator of another build. See
// sim/store/shards/guest/README.md.
#include <unistd.h>

#include <cstdio>
#include <string_view>

#include "net/node/version.h"
#include "sim/store/shards/guest/guest_node.h"

int main(int argc, char** argv) {
  if (argc > 1) {
    const bool asks = argv[1] == std::string_view("--version");
    std::fprintf(asks ? stdout : stderr,
                 asks ? "paxsim-guest %s\n"
                      : "paxsim-guest %s\n"
                        "The simulator starts this binary: paxsim run SCENARIO --guest 1=PATH\n",
                 paxosstore::FullVersion().c_str());
    return asks ? 0 : 2;
  }
  // Redirect standard output, so that printed text cannot corrupt the pipe to the simulator.
  const int to_simulator = dup(STDOUT_FILENO);
  dup2(STDERR_FILENO, STDOUT_FILENO);
  paxosstore::sim::Guest(paxosstore::FullVersion(), STDIN_FILENO, to_simulator).Serve();
  return 0;
}
