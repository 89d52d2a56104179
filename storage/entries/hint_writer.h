// Writes hints in the background: for each full segment, what a replay of it results in.
//
// The writer drafts a hint while the segment's records are appended (hint_draft.h). A segment
// without a draft, such as one from before the start, is read once more, piece by piece, in
// proportion to what callers write. A start reads the segments that have no hint yet. If a hint
// cannot be written, for example because the disk is full, the segment stays without one.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_

#include <cstdint>
#include <map>
#include <memory>
#include <set>

#include "absl/status/status.h"
#include "core/runtime/disk.h"
#include "core/runtime/executor.h"
#include "storage/entries/directory.h"
#include "storage/entries/hint_draft.h"
#include "storage/entries/hint_format.h"
#include "storage/log/alive.h"
#include "storage/log/segment_log.h"
#include "storage/log/segment_reader.h"
#include "storage/options.h"

namespace paxosstore::storage {

class HintWriter {
 public:
  // All must outlive the writer. `hinted` are the segments for which recovery has found hints.
  HintWriter(Disk* disk, Executor* executor, Directory* directory, const SegmentLog* log,
             const StoreOptions& options, std::set<SegmentNumber> hinted);

  // From now on the writer may change the disk. Removes hints that belong to no slot.
  void Start();
  // A caller has appended this many bytes. The writer may then read that much more.
  void Owe(uint64_t bytes);
  // Call one of these for each appended record of an object, before the directory is updated.
  void NoteState(Directory::Object& object, const ObjectLogState& next);
  void NoteKept(const Directory::Object& object, const KeptEntry& kept);
  // Copies the object's state if a draft still needs it. Call it before the object's index changes.
  void CopyDeferred(Directory::Object& object);
  // Does some work if there is any. Call it when something has become durable.
  void Step();

 private:
  // The hint that is being made.
  struct Hint {
    HintHeader header;
    SegmentReader reader;
    uint64_t end;                     // of the segment
    uint64_t offset = kFirstGroupAt;  // the segment is read up to here
    HintDraft* draft;                 // in drafts_
    // Used when the segment has been read.
    std::unique_ptr<File> file;
    uint64_t file_offset = kHintHeaderBytes;
  };

  HintDraft* DraftForAppending(SegmentNumber segment);
  HintDraft& DraftOf(SegmentNumber segment);
  void BeginNext();
  void Begin(const LiveSegment& segment);
  void StepSoon();
  absl::Status ReadSome();
  absl::Status ReadGroup(const SegmentReader::Group& group);
  absl::Status BeginWriting();
  absl::Status WriteBlock();
  void OnSynced(const absl::Status& synced);
  void Finish();

  Disk* const disk_;
  Executor* const executor_;
  Directory* const directory_;
  const SegmentLog* const log_;
  const StoreOptions options_;
  uint64_t owed_ = 0;
  bool stepping_soon_ = false;
  std::set<SegmentNumber> done_;  // with a hint, or given up
  SegmentNumber appending_;       // the segment of the last record that was noted or recovered
  std::map<SegmentNumber, HintDraft> drafts_;
  std::unique_ptr<Hint> hint_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
