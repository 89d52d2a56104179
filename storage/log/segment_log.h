// The append-only log of one shard, in segments, with group commit.
//
// The life of a record:
//  1. Append gives the record its place and puts it into the commit group that is being built.
//  2. The log writes the group with one WriteAt when it may have one more group in flight: at the
//     end of the executor's turn if the log was idle, otherwise as soon as a sync returns.
//  3. The log syncs the group with one Sync, and then runs its waiters in the order of the appends.
//
// Invariants:
//  - Places and sequence numbers are given in the order of Append, and groups become durable in
//    that order.
//  - The first group of a segment is written only when every earlier group is durable.
//  - The slot of a freed segment is used again only when a durable group says that it is free.
//
// An idle log is sealed: one more group, without new content, attests the last one.
#ifndef PAXOSSTORE_STORAGE_LOG_SEGMENT_LOG_H_
#define PAXOSSTORE_STORAGE_LOG_SEGMENT_LOG_H_

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/log/group_builder.h"
#include "storage/log/log_recovery.h"
#include "storage/log/record.h"
#include "storage/log/slot_pool.h"
#include "storage/options.h"

namespace paxosstore::storage {

class SegmentLog {
 public:
  // Continues the log that RecoverLog found. `disk` and `executor` must outlive the log.
  SegmentLog(Disk* disk, Executor* executor, const StoreOptions& options, RecoveredLog recovered);
  SegmentLog(const SegmentLog&) = delete;
  SegmentLog& operator=(const SegmentLog&) = delete;

  // Makes the log list the slots in which it may end, so that a start notices when the last file is
  // missing. Call it before Start.
  void ListSlotsIn(ListSlots list, std::vector<ListedSlot> listed) {
    pool_.ListIn(std::move(list), std::move(listed));
  }
  // Makes everything recovered durable, then the record of the new incarnation, then runs `opened`.
  // Call it once, before the first Append.
  void Start(Done opened);
  Incarnation incarnation() const { return incarnation_; }
  // The file `memory` is durable in this state. From now on the log names this state.
  void NameMemory(MemoryNumber number);

  // Adds a record. `durable` may be empty. It never runs inside the call.
  Location Append(RecordType type, std::string_view payload, Done durable);

  // Appends a record without content. Its group attests what is durable, and which segments are
  // free.
  void Seal();
  // Begins a new segment if records are still appended to `segment`.
  void CloseSegment(SegmentNumber segment);

  // Runs `durable` when everything appended so far is durable, never inside the call.
  void Barrier(Done durable);

  // Reads a record, durable or not, into `*bytes`. The result is a view of `*bytes`. DataLoss with
  // file and offset if the checksum is wrong.
  absl::StatusOr<RecordView> Read(const Location& location, std::string* bytes) const;
  // Like Read, but returns nullopt if it would have to wait for the device, and after any failure.
  std::optional<RecordView> TryRead(const Location& location, std::string* bytes) const;
  // Reads a record without blocking the executor. `done` never runs inside the call. It gets
  // nullopt after any failure, and if the segment is freed meanwhile.
  using RecordFn = absl::AnyInvocable<void(std::optional<RecordView>) &&>;
  void ReadAsync(const Location& location, RecordFn done);

  // A DataLoss error with the file and offset of `location`.
  absl::Status Damage(const Location& location, std::string_view what) const;

  // Runs after the waiters of each durable group. It must not destroy the log.
  void set_on_durable(absl::AnyInvocable<void()> on_durable) {
    on_durable_ = std::move(on_durable);
  }

  Sequence last() const { return builder_.last(); }  // the last record appended
  Sequence durable() const { return durable_; }      // the last record that survives a crash
  // As durable(), but without records after it that say nothing of an object: they may be lost.
  Sequence durable_content() const { return std::min(durable_, last_content_); }
  bool failed() const { return !error_.ok(); }
  // Latches `error` as if the disk had reported it.
  void Fail(const absl::Status& error);

  // The segments in use, ascending, without gaps if the log is complete. The first is the oldest,
  // and the last is being written. A segment that locations already name but that is not open yet
  // is not included.
  const std::deque<LiveSegment>& segments() const { return segments_; }
  LogMark mark() const { return mark_; }
  uint64_t spares() const { return pool_.spares(); }
  // While the disk is nearly full, only one spare segment is kept.
  void SetShortOfRoom(bool is_short) { pool_.SetShortOfRoom(is_short); }

  // Frees the oldest segment. REQUIRES: there are at least two segments; nobody will read a
  // location in the oldest one again, neither now nor after a crash at any later moment; and the
  // records that made the segment unneeded, up to `needless_since`, are durable.
  void FreeOldest(Sequence needless_since);

 private:
  struct Retiring {
    SegmentNumber number;
    Slot slot;
  };

  struct PendingRead {
    Location location;
    RecordFn done;
  };

  void CheckInvariants() const;
  void BeginIncarnation(const absl::Status& recovered, Done opened);
  absl::Status RewriteUnattested();

  std::string IncarnationPayload() const;
  void SealWhenIdle();
  void OnIdleTimer(Sequence durable_before);

  void WriteSoon();
  void WriteGroups();
  bool OpenSegment(SegmentNumber number);
  bool GrowSegment(uint64_t end);
  void AwaitRoomOrFail(const absl::Status& error);
  void SyncGroup(CommitGroup group);
  absl::Status WriteGroup(CommitGroup& group);
  void OnSynced(const absl::Status& synced);
  void RunWaiters(CommitGroup group);
  // RunEarly and RunWaitersEarly implement planted bugs.
  void RunEarly(Done opened);
  void RunWaitersEarly(CommitGroup& group);
  void ReleaseRetired(SegmentNumber oldest);
  const CommitGroup* FindInMemory(const Location& location) const;
  const Slot* FindSlot(SegmentNumber segment) const;
  const Slot& SlotOf(const Location& location) const;
  void FinishRead(uint64_t number, std::string_view bytes);

  Disk* const disk_;
  Executor* const executor_;
  const StoreOptions options_;
  const LogMark mark_;
  Incarnation incarnation_;
  MemoryNumber memory_;
  bool begun_ = false;
  absl::Status error_;

  std::deque<LiveSegment> segments_;
  std::deque<Retiring> retiring_;  // freed, but no durable group says so yet
  SegmentNumber oldest_;
  uint64_t unattested_from_;

  GroupBuilder builder_;
  std::deque<CommitGroup> flying_;  // written, not yet durable
  Sequence durable_;
  Sequence last_content_;
  bool writing_soon_ = false;
  bool awaiting_room_ = false;  // the disk is full, and the log needs a new or larger segment
  bool idle_timer_armed_ = false;
  Sequence seal_;  // the last seal appended

  std::map<uint64_t, PendingRead> reads_;
  uint64_t last_read_ = 0;

  absl::AnyInvocable<void()> on_durable_;
  Alive alive_;
  SlotPool pool_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SEGMENT_LOG_H_
