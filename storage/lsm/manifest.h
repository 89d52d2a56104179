// Writes the manifest. It appends each edit to both copies when the previous edit is durable in
// both. After a start, and whenever the copies have become large, it writes both copies again: it
// writes a new file, syncs it, renames it, and syncs the name.
//
// If a write fails because the disk is full, it tries again later, because nobody relies on the
// edit yet. If a sync fails, all waiters get the error, and it writes nothing more.
#ifndef PAXOSSTORE_STORAGE_LSM_MANIFEST_H_
#define PAXOSSTORE_STORAGE_LSM_MANIFEST_H_

#include <array>
#include <cstdint>
#include <deque>
#include <memory>

#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/log/room_wait.h"
#include "storage/lsm/io_counters.h"
#include "storage/lsm/manifest_format.h"
#include "storage/lsm/options.h"

namespace paxosstore::storage::lsm {

class Manifest {
 public:
  Manifest(Disk* disk, Executor* executor, const LsmOptions& options, IoCounters* counters)
      : disk_(disk), executor_(executor), options_(options), counters_(counters) {}

  // Continues from `recovered`. Writes nothing.
  void Adopt(const ParsedManifest& recovered);
  // `durable` runs when the edit is durable, in the order of the calls, never inside the call.
  void Append(VersionEdit edit, Done durable);
  // Retries a write that has found the disk full. Call this when the disk has space again.
  void OnRoom() { room_wait_.End(); }
  // The result of the durable edits.
  const TableSet& tables() const { return tables_; }
  uint64_t file_bytes() const { return file_bytes_[0] + file_bytes_[1]; }

 private:
  struct Pending {
    VersionEdit edit;
    Done durable;
  };

  void Pump();
  void PumpLater();
  void WriteEdit();
  void OnEditSynced(const absl::Status& synced);
  void RewriteCopy(uint32_t copy);
  absl::StatusOr<std::unique_ptr<File>> WriteNewFile(uint32_t copy);
  void OnCopySynced(uint32_t copy, const absl::Status& synced);
  void OnCopyNamed(uint32_t copy, const absl::Status& named);
  void Fail(const absl::Status& error);

  Disk* const disk_;
  Executor* const executor_;
  const LsmOptions options_;
  IoCounters* const counters_;
  TableSet tables_;
  EditNumber last_;
  bool rewrite_ = true;
  bool busy_ = false;
  absl::Status error_;
  std::deque<Pending> pending_;
  std::array<std::unique_ptr<File>, kManifestCopies> files_;
  std::array<uint64_t, kManifestCopies> file_bytes_ = {};
  uint64_t whole_bytes_ = 0;  // size of a copy when it was last written as a whole
  uint32_t syncs_left_ = 0;
  RoomWait room_wait_{executor_};
  Alive alive_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_MANIFEST_H_
