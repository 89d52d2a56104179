// The --guest flags of `paxsim run` and `paxsim campaign`. A guest is a simulated node that runs in
// a process of its own, so that it can be another build.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/store/shards/guest/guests.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::sim {

// Adds --guest to `command`. Each value, NODE=BINARY or all=BINARY, names the binary that runs a
// simulated node in a separate process.
void AddGuestFlags(const CliCommand& command, std::vector<std::string>* flags);
// Records in `guests` which binary runs which node, from the values of --guest in `flags`. An error
// names the invalid value and says what is wrong with it.
[[nodiscard]] absl::Status SetGuests(const std::vector<std::string>& flags, sim::Guests* guests);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_
