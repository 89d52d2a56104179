// Reads the input of `paxsim check` in the formats that other systems record, in which each key is
// an independent register.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_CHECK_REGISTERS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_CHECK_REGISTERS_H_

#include "tools/paxsim/history_to_check.h"

namespace paxosstore::paxsim {

// Reads the history in flags.file and splits it by key. REQUIRES: flags.format is etcd, jepsen or
// kv.
absl::StatusOr<HistoryToCheck> ReadRegisters(const CheckFlags& flags);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_CHECK_REGISTERS_H_
