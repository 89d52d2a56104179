// Limits the disk space: takes the segment with the most garbage, copies its live records to the
// end of the log, and frees it. It copies one group of records a step, in proportion to what is
// written.
//
// A deletion or drop is needed while there is a segment as old as the one in which it was first
// written, because that segment may contain what it hides. So the merger sometimes takes the oldest
// segment, whatever it contains.
#ifndef PAXOSSTORE_STORAGE_BITCASK_SEGMENT_MERGER_H_
#define PAXOSSTORE_STORAGE_BITCASK_SEGMENT_MERGER_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/functional/any_invocable.h"
#include "core/runtime/runtime.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/hint_writer.h"
#include "storage/bitcask/log.h"
#include "storage/bitcask/record_writer.h"
#include "storage/bitcask/value_reader.h"

namespace paxosstore::storage::bitcask {

// Copies the live records of a closed segment to the end of the log, one group at a time.
class Copier {
 public:
  Copier(Directory* directory, Segments* segments, GroupWriter* writer)
      : directory_(directory), segments_(segments), recorder_(directory, writer) {}

  void Begin(SegmentNumber segment);
  // Returns how many bytes it has read.
  uint64_t CopyGroup();
  bool done() const { return at_ >= end_; }
  // Something could not be read. The directory still points into the segment for what was needed of
  // it.
  bool met_damage() const { return met_damage_; }

 private:
  // What to copy of one object from one group, as one record.
  struct Needed {
    bool foot = false;
    std::vector<std::pair<Element*, std::string_view>> elements;  // and their values
    std::vector<Element*> forgotten;                              // deletions that hide nothing
    uint64_t bytes = 0;
  };
  void Gather(const Record& record);
  void GatherOps(const Object& object, const Record& record, Needed& needed);
  void Copy(Object& object, const Needed& needed);
  void CopyDrop(Object& object);
  // Whether another segment may contain data that is hidden by a deletion or drop from `origin`.
  bool MayHide(SegmentNumber origin) const;

  Directory* const directory_;
  Segments* const segments_;
  RecordWriter recorder_;
  SegmentNumber segment_;
  uint64_t at_ = 0;
  uint64_t end_ = 0;
  bool met_damage_ = false;
  std::string payload_;                               // payload of the group
  absl::btree_map<std::string_view, Needed> needed_;  // from this group, by object
};

// Empties a closed segment in which damage was found. It uses the directory to find what is still
// needed there, and moves each element separately. It gives up each object that has an unreadable
// element.
class Salvager {
 public:
  // `give_up` drops the object.
  Salvager(Directory* directory, GroupWriter* writer, const ValueReader* reader,
           absl::AnyInvocable<void(Object&)> give_up)
      : directory_(directory),
        recorder_(directory, writer),
        reader_(reader),
        give_up_(std::move(give_up)) {}

  void Begin(SegmentNumber segment);
  // Does a step of limited size. False when nothing in the segment is needed any more.
  bool Step();

 private:
  bool MoveElements(Object& object, int64_t* budget);
  bool MoveElement(Object& object, Element* element);

  Directory* const directory_;
  RecordWriter recorder_;
  const ValueReader* const reader_;
  absl::AnyInvocable<void(Object&)> give_up_;
  SegmentNumber segment_;
  // Where the next step continues.
  std::string object_;
  std::string element_;
};

class SegmentMerger {
 public:
  // Calls `give_up` for each object whose elements are damaged. `give_up` drops the object.
  SegmentMerger(Directory* directory, Segments* segments, GroupWriter* writer,
                const ValueReader* reader, HintWriter* hints, Executor* executor,
                const BitcaskOptions& options, absl::AnyInvocable<void(Object&)> give_up);

  // Callers have written this many bytes, and this many have become garbage. The merger may then
  // read a multiple of that.
  void Owe(uint64_t written, uint64_t garbage);
  // While the disk is nearly full, the merger copies more to save space.
  void SetShortOfRoom(bool is_short);
  // Continues if there is work. Call it when a group has become durable.
  void Kick();
  uint64_t merges() const { return merges_; }
  void CheckInvariants() const;

 private:
  enum class Phase : uint8_t {
    kResting,
    kCopying,
    kSalvaging,  // after it has found damage
    kCopied,     // but the copies are not durable yet
    kFreeing,
  };

  uint64_t GarbageMax() const;
  uint64_t OwedMax() const;
  SegmentNumber Choose() const;
  void Step();
  bool Begin();
  void Copy();
  void AllCopied();
  void Free();

  Directory* const directory_;
  Segments* const segments_;
  GroupWriter* const writer_;
  HintWriter* const hints_;
  Executor* const executor_;
  const BitcaskOptions options_;
  Copier copier_;
  Salvager salvager_;
  bool short_of_room_ = false;
  uint64_t owed_ = 0;
  Phase phase_ = Phase::kResting;
  SegmentNumber victim_;
  GroupNumber free_after_ = 0;
  bool step_posted_ = false;
  uint64_t merges_ = 0;
  Alive alive_;
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_SEGMENT_MERGER_H_
