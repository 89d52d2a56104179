// The --guest flags of `run` and `campaign`.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/store/guest/guests.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::paxsim {

// Adds --guest to `command`. Each value is NODE=BINARY or all=BINARY.
void AddGuestFlags(const CliCommand& command, std::vector<std::string>* flags);
// Configures `guests` from `flags`. An error names the flag and says what is wrong with it.
[[nodiscard]] absl::Status SetGuests(const std::vector<std::string>& flags, sim::Guests* guests);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_GUEST_FLAGS_H_
