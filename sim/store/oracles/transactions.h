// Oracle "WATCH isolates": EXEC runs only if the watched key was not written, and it is aborted
// only if some other request may have written the key.
//
// WATCH and EXEC both read the key. The linearizability check verifies these reads, so comparing
// them needs no model of the commands.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_

#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/messages/request.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kWatchIsolatesName, "WATCH isolates",
               "EXEC runs only if the watched key has not changed, and it is aborted only if "
               "another request may have written the object.");

// Checks that the watched key was not written between `watch` and `exec`, an EXEC that has run.
// Describes the violation, or returns nullopt. `operations` is the history of the object so far.
// `has_tag` is true if the key shares its object with other keys. REQUIRES: both operations are kOk
// and begin with the same read.
std::optional<std::string> FindMissedChange(const std::vector<Operation>& operations,
                                            const Operation& watch, const Operation& exec,
                                            bool has_tag);

// Checks that some write to the watched key since `watch` explains why `exec` was aborted.
// Describes the violation, or returns nullopt. REQUIRES: WATCH saw the key present and without an
// expiry. Otherwise the store may abort the transaction by itself.
std::optional<std::string> FindNeedlessAbort(const std::vector<Operation>& operations,
                                             const Operation& watch, const Operation& exec);

// Checks that `request`, which follows a WATCH in the same log entry, does not write. EXEC could
// miss such a write, because it looks for changes in later entries. `replies` are the results of
// `request`, and are empty for an aborted transaction. Describes the violation, or returns nullopt.
std::optional<std::string> FindWriteBehindWatch(const Request& request,
                                                const std::vector<model::Reply>& replies);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_
