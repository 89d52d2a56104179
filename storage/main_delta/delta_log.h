// The delta log: one log for the deltas of all objects of a shard, in segments
// (storage/engine_log).
//
// Its files are freed oldest first, and each is durably free before the next. So after a crash the
// log has no gaps, and nothing comes back that a later file has dropped.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LOG_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LOG_H_

#include <cstdint>
#include <memory>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/engine_log/group_writer.h"
#include "storage/main_delta/delta_recovery.h"
#include "storage/main_delta/log_record.h"
#include "storage/main_delta/options.h"

namespace paxosstore::storage::main_delta {

class DeltaLog {
 public:
  struct Events {
    // The first file that any object needs, given all records appended so far; UINT64_MAX if no
    // object needs a file.
    absl::AnyInvocable<uint64_t()> oldest_needed;
    absl::AnyInvocable<void()> file_freed;
    engine_log::GroupWriter::Events writer;
  };
  // Continues the log that RecoverLog has found.
  DeltaLog(Executor* executor, const MainDeltaOptions& options, Events events, FoundLog found);

  // Makes durable what was found, then runs `started`. After that, groups may be written.
  void Start(absl::AnyInvocable<void()> started);

  Lsn Append(const LogRecord& record);
  // `durable` runs when everything appended so far is durable.
  void Flush(Done durable) { writer_.Flush(std::move(durable)); }
  void OnRoom() { writer_.OnRoom(); }
  // Begins to free the oldest file if nobody needs it.
  void FreeOldest();
  // Latches `error`.
  void Fail(const absl::Status& error) { writer_.Fail(error); }
  const absl::Status& error() const { return writer_.error(); }

  Lsn durable() const { return durable_; }
  uint64_t unflushed_bytes() const { return writer_.pending_bytes(); }
  uint64_t file_bytes() const { return segments_->file_bytes(); }
  uint64_t written_bytes() const { return segments_->written_bytes(); }

  // The size of the files in use.
  uint64_t bytes_in_use() const;
  size_t files() const { return segments_->table().size(); }
  // 0: there is none.
  uint64_t oldest_file() const;
  // UINT64_MAX if no file is full.
  uint64_t oldest_full_file() const;

 private:
  engine_log::GroupWriter::Events WriterEvents();

  Events events_;
  engine_log::Tail tail_;  // valid until Start
  const std::unique_ptr<engine_log::Segments> segments_;
  engine_log::GroupWriter writer_;
  Lsn durable_;
  bool freeing_ = false;
  // The oldest file can be freed when this group is durable; 0: the file is needed.
  engine_log::GroupNumber free_after_ = 0;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_DELTA_LOG_H_
