// The commands with which a client could make a key anew: for exports, DUMP and RESTORE.
#ifndef PAXOSSTORE_CORE_MODEL_REBUILD_H_
#define PAXOSSTORE_CORE_MODEL_REBUILD_H_

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

using Words = std::vector<std::string>;

// In the order in which they are to be sent, to a key that does not exist yet. Without its expiry.
// False if a row of a table is malformed. REQUIRES: there is such a key.
bool VisitRebuild(Keyspace& keys, const std::string& key,
                  absl::FunctionRef<void(const Words&)> visit);

// Whether VisitRebuild uses the command with this name, in lower case.
bool IsUsedToRebuild(std::string_view command);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REBUILD_H_
