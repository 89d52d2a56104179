// The store does not delete damaged files, because somebody may want to examine them. It renames
// them. A file is deleted when this replica has again everything that may have been in it
// (core/replica/repair/damaged_files.h).
#ifndef PAXOSSTORE_STORAGE_LOG_QUARANTINE_H_
#define PAXOSSTORE_STORAGE_LOG_QUARANTINE_H_

#include <string>

#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"

namespace paxosstore::storage {

// Renames the file to, for example, "damaged-log-000003". If that fails, the file keeps its name,
// and the next start finds it again.
void PutInQuarantine(Disk* disk, const std::string& name);
// The same for a file that is about to be overwritten: makes a copy.
void CopyToQuarantine(Disk* disk, const std::string& name);

Quarantine ListQuarantine(Disk* disk);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_QUARANTINE_H_
