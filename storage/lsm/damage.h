// Handles damage in a table. If elements may be lost, the engine gives up their objects and gets
// them again from other replicas. If meta records are lost while the engine runs, it writes them
// again from memory.
#ifndef PAXOSSTORE_STORAGE_LSM_DAMAGE_H_
#define PAXOSSTORE_STORAGE_LSM_DAMAGE_H_

#include <memory>
#include <vector>

#include "absl/status/status.h"
#include "storage/lsm/batch_writer.h"
#include "storage/lsm/core.h"
#include "storage/lsm/record.h"
#include "storage/lsm/table_info.h"
#include "storage/lsm/table_reader.h"

namespace paxosstore::storage::lsm {

// Something may be missing between these keys of the table.
struct Loss {
  TableInfo table;
  KeyInterval interval;
};

// Iterates over the newest meta records of all tables. Skips damage and adds it to `lost`.
std::unique_ptr<RecordCursor> MetaRecords(Core* core, std::vector<Loss>* lost);

// Drops the objects that may have lost something. Objects that were created or cleared later are
// not affected.
void GiveUp(Core* core, BatchWriter* writer, const Loss& loss);
// Writes the lost meta records again from memory. An error if the tables cannot be read.
absl::Status WriteMetaAgain(Core* core, BatchWriter* writer, const Loss& loss);

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_DAMAGE_H_
