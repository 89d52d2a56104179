// A guest that announces the versions of a build without unanimous ballots and bundles.
#include <unistd.h>

#include "sim/store/guest/guest_node.h"

int main() {
  const paxosstore::sim::GuestRole role{.reads_upto = paxosstore::kDataFormatOfUnanimity - 1,
                                        .speaks_upto = paxosstore::kProtocolOfBundles - 1};
  paxosstore::sim::Guest("older", STDIN_FILENO, STDOUT_FILENO, role).Serve();
  return 0;
}
