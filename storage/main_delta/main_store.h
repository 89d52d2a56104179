// The files of the main part. Writes runs, counts how much of each file is needed, and removes
// unneeded files.
//
// A file is removed when nothing in it is needed, the record that released its last run is durable,
// and no snapshot holds it.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_STORE_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_STORE_H_

#include <cstdint>
#include <memory>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/main_delta/main_file.h"
#include "storage/main_delta/options.h"
#include "storage/main_delta/run.h"

namespace paxosstore::storage::main_delta {

class MainStore {
 public:
  MainStore(Disk* disk, const MainDeltaOptions& options) : disk_(disk), options_(options) {}

  // Opens the existing main files. Damage shows when they are read. FailedPrecondition if a file
  // has another format version. Without a log nobody knows what they are: they go to quarantine.
  absl::Status Recover(bool has_log);
  // The run at a place that the log names. Null if the file is missing or too short for it.
  std::shared_ptr<const Run> Find(const RunPlace& place) const;

  // Appends a run and holds it. The run is durable after the next Sync.
  absl::StatusOr<std::shared_ptr<const Run>> Append(BuiltRun built);
  // Makes all appended runs durable. Only one call may be in progress.
  void Sync(Done done);
  // Whether a sync has returned since this run was appended.
  bool Synced(const RunPlace& place) const;

  void Hold(const RunPlace& place);
  // The run is not needed any more when the log is durable up to `until`.
  void Release(const RunPlace& place, const Lsn& until);
  // Removes unneeded files. The log is durable up to `durable`.
  void Collect(const Lsn& durable);
  // While the disk is nearly full, the store allows less garbage and makes smaller files, which are
  // free sooner.
  void SetShortOfRoom(bool is_short) { short_of_room_ = is_short; }
  // The allowed garbage, in percent of the size of all files.
  uint32_t GarbageMax() const;
  uint64_t FreeBytes() const { return disk_->FreeBytes(); }

  // Chooses a file that is worth emptying, and marks it; null if there is none.
  MainFile* ChooseVictim();
  bool Contains(uint64_t file) const { return files_.contains(file); }
  bool Emptying(uint64_t file) const { return files_.at(file)->emptying; }

  uint64_t file_bytes() const;
  uint64_t live_bytes() const;
  uint64_t written_bytes() const { return written_bytes_; }
  uint64_t read_bytes() const;
  uint64_t unsynced_bytes() const { return unsynced_bytes_; }

 private:
  uint64_t FileBytes() const;  // at which the next one begins
  absl::Status OpenNext();
  void SyncNext(Done done);

  Disk* const disk_;
  const MainDeltaOptions options_;
  bool short_of_room_ = false;
  absl::btree_map<uint64_t, std::shared_ptr<MainFile>> files_;
  uint64_t next_file_ = 1;
  std::shared_ptr<MainFile> tail_;  // being written; null: the next run begins a new file
  std::vector<std::shared_ptr<MainFile>> unsynced_;
  std::vector<std::shared_ptr<MainFile>> syncing_;
  uint64_t unsynced_bytes_ = 0;
  uint64_t written_bytes_ = 0;
  uint64_t removed_read_bytes_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_STORE_H_
