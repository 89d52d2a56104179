// The commands with which a client could make a key anew: for backups, exports, DUMP and RESTORE.
#ifndef PAXOSSTORE_CORE_MODEL_REBUILD_H_
#define PAXOSSTORE_CORE_MODEL_REBUILD_H_

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

using Words = std::vector<std::string>;
// Takes a command, and returns false if it wants no more.
using VisitWords = absl::FunctionRef<bool(const Words&)>;

// Visits the commands that make the value of `key` where no such key exists, without its expiry.
// Returns false if a row of a table is malformed. REQUIRES: there is such a key.
bool VisitRebuild(Keyspace& keys, const std::string& key, VisitWords visit);
// The same, but the commands replace whatever is at `key`, and set its expiry.
bool VisitReplacement(Keyspace& keys, const std::string& key, VisitWords visit);

// Whether VisitRebuild uses the command with this name, in lower case.
bool IsUsedToRebuild(std::string_view command);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REBUILD_H_
