// Writes hints in the background. It reads each full segment once more, piece by piece, and writes
// what a replay of it results in.
//
// It works only in proportion to what callers write, and takes the newest segment first. A start
// reads the segments that have no hint yet. If a hint cannot be written, for example because the
// disk is full, the segment stays without one.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_

#include <cstdint>
#include <memory>
#include <set>

#include "absl/status/status.h"
#include "core/runtime/disk.h"
#include "core/runtime/executor.h"
#include "storage/entries/directory.h"
#include "storage/entries/hint_format.h"
#include "storage/log/alive.h"
#include "storage/log/segment_log.h"
#include "storage/log/segment_reader.h"
#include "storage/options.h"

namespace paxosstore::storage {

class HintWriter {
 public:
  // All must outlive the writer. `hinted` are the segments for which recovery has found hints.
  HintWriter(Disk* disk, Executor* executor, const SegmentLog* log, const StoreOptions& options,
             std::set<SegmentNumber> hinted)
      : disk_(disk), executor_(executor), log_(log), options_(options), done_(std::move(hinted)) {}

  // From now on the writer may change the disk. Removes hints that belong to no slot.
  void Start();
  // A caller has appended this many bytes. The writer may then read that much more.
  void Owe(uint64_t bytes);
  // Does some work if there is any. Call it when something has become durable.
  void Step();

 private:
  // The hint that is being made.
  struct Hint {
    HintHeader header;
    SegmentReader reader;
    uint64_t end;                     // of the segment
    uint64_t offset = kFirstGroupAt;  // the segment is read up to here
    Directory directory;              // the result so far
    // Used when the segment has been read.
    std::unique_ptr<File> file;
    uint64_t next_object = 0;
    uint64_t file_offset = kHintHeaderBytes;
  };

  void Begin();
  void StepSoon();
  absl::Status ReadSome();
  absl::Status ReadGroup(const SegmentReader::Group& group);
  absl::Status BeginWriting();
  absl::Status WriteBlock();
  void OnSynced(const absl::Status& synced);
  void Finish();

  Disk* const disk_;
  Executor* const executor_;
  const SegmentLog* const log_;
  const StoreOptions options_;
  uint64_t owed_ = 0;
  bool stepping_soon_ = false;
  std::set<SegmentNumber> done_;  // with a hint, or given up
  std::unique_ptr<Hint> hint_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
