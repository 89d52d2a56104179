// The commands with which a client could recreate a key. They are used for backups, exports, DUMP
// and RESTORE.
#ifndef PAXOSSTORE_CORE_MODEL_REBUILD_H_
#define PAXOSSTORE_CORE_MODEL_REBUILD_H_

#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

using Words = std::vector<std::string>;
// A visitor that receives one command and returns false to stop.
using VisitWords = absl::FunctionRef<bool(const Words&)>;

// Visits the commands that recreate the value of `key` where no such key exists, without its
// expiry. Returns false if a row of a table is malformed. REQUIRES: there is such a key.
bool VisitRebuild(Keyspace& keys, const std::string& key, VisitWords visit);
// Visits the commands that replace whatever is at `key` with its current value and expiry time.
// Otherwise it is like VisitRebuild.
bool VisitReplacement(Keyspace& keys, const std::string& key, VisitWords visit);

// Divides a command that adds several elements into two. Returns any other command unchanged.
std::vector<Words> HalvesOf(Words words);

// Returns whether `command`, a name in lower case, is one of the commands that VisitRebuild uses to
// recreate keys.
bool IsUsedToRebuild(std::string_view command);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REBUILD_H_
