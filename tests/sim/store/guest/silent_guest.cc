// A guest that does not answer the oracles' questions named in CANNOT_TELL, as a foreign one may.
#include <unistd.h>

#include <cstdlib>
#include <string>
#include <vector>

#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "sim/store/shards/guest/guest_node.h"

int main() {
  std::vector<paxosstore::guest::Look::At> cannot_tell;
  const std::vector<std::string> names = absl::StrSplit(getenv("CANNOT_TELL"), ' ');
  for (const std::string& name : names) {
    CHECK(paxosstore::guest::Look::At_Parse(name, &cannot_tell.emplace_back()));
  }
  paxosstore::sim::Guest("silent", STDIN_FILENO, STDOUT_FILENO, {cannot_tell}).Serve();
  return 0;
}
