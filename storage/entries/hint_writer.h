// Writes hints in the background. A hint holds the result of replaying one full segment.
//
// The writer drafts a hint while the segment's records are appended (HintDraft). A segment
// without a draft, such as one from before the start, is read once more, piece by piece, in
// proportion to what callers write. A start reads the segments that have no hint yet. If a hint
// cannot be written, for example because the disk is full, the segment stays without one.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/entries/directory.h"
#include "storage/entries/hint_format.h"
#include "storage/log/alive.h"
#include "storage/log/segment_log.h"
#include "storage/log/segment_reader.h"
#include "storage/options.h"

namespace paxosstore::storage {

// The entries of one segment's hint, before they are written. Each object with a record in the
// segment is in exactly one of three places:
//
//  - Deferred. If a record depends on no earlier entries, the store's directory has all that the
//    hint needs. So the draft remembers only the object's index, and further such records in the
//    segment cost nothing. The state is copied at the latest before a later segment changes it.
//  - Replayed. All other records are applied to a directory of this segment alone, as at a start.
//  - Encoded, in the blocks of the hint.
class HintDraft {
 public:
  // `live` is the store's directory. It and `options` must outlive the draft.
  HintDraft(Directory* live, SegmentNumber segment, const StoreOptions* options)
      : live_(live), segment_(segment), options_(options) {}

  Directory& replayed() { return replayed_; }
  // Adds a record of this segment, before it changes `object` of the store's directory to `next`.
  void Add(Directory::Object& object, const ObjectLogState& next);
  // Both copy the state of a deferred object. After Encode, the segment must get no more records.
  void Replay(Directory::Object& object);
  void Encode(Directory::Object& object);

  // Returns the next block of the hint, with room for its header. REQUIRES: the segment is full.
  std::string TakeBlock();
  // Returns whether all entries have been taken.
  bool empty() const {
    return blocks_.empty() && deferred_.empty() && next_replayed_ == replayed_.size();
  }
  // Returns the number of entries that have been encoded.
  uint32_t entries() const { return entries_; }

 private:
  std::string& OpenBlock();

  Directory* const live_;
  const SegmentNumber segment_;
  const StoreOptions* const options_;
  // Indexes into `live_`. An index stays here when its object is copied or erased.
  std::deque<uint32_t> deferred_;
  Directory replayed_;
  uint64_t next_replayed_ = 0;
  std::deque<std::string> blocks_;
  uint32_t entries_ = 0;
};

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
  // Returns true if a start would not read `segment`.
  bool HasHint(const LiveSegment& segment) const;
  // Returns the newest segment in which the writer has found damage, or 0.
  SegmentNumber damaged() const { return damaged_; }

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
  SegmentNumber damaged_;
  std::set<SegmentNumber> done_;  // with a hint, or given up
  SegmentNumber appending_;       // the segment of the last record that was noted or recovered
  std::map<SegmentNumber, HintDraft> drafts_;
  std::unique_ptr<Hint> hint_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_WRITER_H_
