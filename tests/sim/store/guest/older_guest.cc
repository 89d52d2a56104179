// A guest that announces the versions of the oldest supported build.
#include <unistd.h>

#include "sim/store/shards/guest/guest_node.h"

int main() {
  const paxosstore::sim::GuestRole role{.reads_upto = paxosstore::storage::kOldestDataFormat,
                                        .speaks_upto = paxosstore::kOldestProtocolVersion};
  paxosstore::sim::Guest("older", STDIN_FILENO, STDOUT_FILENO, role).Serve();
  return 0;
}
