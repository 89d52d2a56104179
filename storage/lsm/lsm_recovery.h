// Opens an engine: reads the disk into a core. Changes nothing on the disk.
//
// Damage never makes it fail. If meta records or elements may be lost, it drops the objects in the
// damaged range, as if the host had asked for it. These drops are not on the disk yet. If the
// engine is opened again, it finds the same damage and does the same, or it finds the objects
// whole.
#ifndef PAXOSSTORE_STORAGE_LSM_LSM_RECOVERY_H_
#define PAXOSSTORE_STORAGE_LSM_LSM_RECOVERY_H_

#include <vector>

#include "absl/status/statusor.h"
#include "storage/lsm/batch_writer.h"
#include "storage/lsm/core.h"

namespace paxosstore::storage::lsm {

struct Recovered {
  bool empty = true;               // the disk has no files of this engine
  std::vector<FileNumber> strays;  // tables that the manifest does not list
};
// An error if the disk cannot be read at all.
absl::StatusOr<Recovered> Recover(Core* core, BatchWriter* writer);

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_LSM_RECOVERY_H_
