#include "tools/paxsim/guest_flags.h"

#include <cstdint>

#include "absl/strings/numbers.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

void AddGuestFlags(const CliCommand& command, std::vector<std::string>* flags) {
  command.Texts("--guest", flags,
                "NODE=BINARY or all=BINARY: this node starts in a process of its own, which may be "
                "built from another commit (its paxsim-guest)");
}

absl::Status SetGuests(const std::vector<std::string>& flags, sim::Guests* guests) {
  for (const std::string& flag : flags) {
    const std::string nodes = flag.substr(0, flag.find('='));
    uint32_t named = 0;
    const bool one = absl::SimpleAtoi(nodes, &named) && named >= 1 && named <= sim::kNodesMax;
    if (nodes.size() + 1 >= flag.size() || (!one && nodes != "all")) {
      return absl::InvalidArgumentError(
          "--guest " + flag +
          ": expected NODE=BINARY or all=BINARY, such as 1=old/bin/paxsim-guest");
    }
    for (uint32_t node = 1; node <= sim::kNodesMax; ++node) {
      if (one && named != node) continue;
      const absl::Status set = guests->Set(NodeId(node), flag.substr(nodes.size() + 1));
      if (set.ok()) continue;
      return absl::InvalidArgumentError("--guest " + flag + ": " + std::string(set.message()));
    }
  }
  return absl::OkStatus();
}

}  // namespace paxosstore::sim
