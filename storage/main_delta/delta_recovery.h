// Reads the delta log and rebuilds the objects. Changes nothing on the disk.
//
// Damage never stops it: each sound record counts. If a later record shows that an earlier one is
// missing, the object is *rootless* and is given up. If an object's last records are lost, the
// object is as of an earlier entry. This is harmless, because an engine may be behind.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_RECOVERY_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_RECOVERY_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/engine_log/segments.h"
#include "storage/main_delta/log_record.h"
#include "storage/main_delta/options.h"

namespace paxosstore::storage::main_delta {

struct RecoveredTable {
  // The records after `root` were found, but not the state that they build on. Either a later
  // record in the log is a merge that includes this state, or something is lost.
  bool rootless = false;
  Lsn root;
  Lsn head;         // the newest record
  EntryId applied;  // 0: an import is in progress
  std::string progress;
  EntryId known_since;
  std::vector<RunPlace> runs;
  uint64_t base_file = 0;  // the log file with the record that names `runs`; 0 if no record does
  struct Unmerged {
    Lsn lsn;
    EntryId entry;
    std::string batch;
  };
  std::vector<Unmerged> unmerged;  // on top of the runs, oldest first
};

// The log's files, and where the log continues.
struct FoundLog {
  std::unique_ptr<engine_log::Segments> segments;
  engine_log::Tail tail;
  SegmentNumber next;
};

struct RecoveredLog {
  FoundLog log;
  absl::btree_map<std::string, RecoveredTable> tables;
  uint64_t read_bytes = 0;
};

engine_log::Options LogOptions(const MainDeltaOptions& options);

// FailedPrecondition if a file has another format version. Also returns errors of the disk if files
// cannot be listed or opened at all.
absl::StatusOr<RecoveredLog> RecoverLog(Disk* disk, const MainDeltaOptions& options);

// Applies one record to the objects found so far.
void Replay(const LogRecord& record, const Lsn& lsn,
            absl::btree_map<std::string, RecoveredTable>& tables, bool keep_damaged);

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_RECOVERY_H_
