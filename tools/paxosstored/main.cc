// paxosstored: one production node.
#include <csignal>

#include "net/node/version.h"
#include "net/system/real_system.h"
#include "tools/paxosstored/program.h"

// jemalloc reads this variable. By default it returns blocks of 8 MiB or more to the system
// immediately, and does not split large free extents for small allocations. Each large value would
// then have to get its memory from the system again, page by page.
extern "C" {
extern const char* malloc_conf;
const char* malloc_conf = "oversize_threshold:0,lg_extent_max_active_fit:20";
}

int main(int argc, char** argv) {
  std::signal(SIGHUP, SIG_IGN);  // A request to reload must not end a node that is still starting.
  return paxosstore::RunPaxosstored(paxosstore::net::RealSystem(),
                                    std::vector<std::string>(argv + 1, argv + argc),
                                    paxosstore::FullVersion());
}
