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

#include "absl/functional/any_invocable.h"
#include "core/runtime/executor.h"
#include "storage/bitcask/copier.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/hint_writer.h"
#include "storage/bitcask/log.h"
#include "storage/bitcask/salvager.h"

namespace paxosstore::storage::bitcask {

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
