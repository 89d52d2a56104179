// paxosstored: one production node.
#include <google/protobuf/stubs/logging.h>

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
  // Protocol Buffers would log a line for each packet with invalid UTF-8, so anyone who reaches the
  // peer port could flood the log. The node reports such packets itself, at a limited rate.
  const google::protobuf::LogSilencer silencer;
  return paxosstore::RunPaxosstored(paxosstore::net::RealSystem(),
                                    std::vector<std::string>(argv + 1, argv + argc),
                                    paxosstore::FullVersion());
}
