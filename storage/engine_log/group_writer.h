// Writes groups to the disk one after another. It writes a group only when the previous one is
// durable. So a crash can tear only the last group.
//
// The life of a group:
//  1. It fills until it is large enough, old enough, or a caller asks for it.
//  2. The writer prepares the file of its segment.
//  3. The writer waits until the consensus log is durable as far as the group depends on it.
//  4. The writer writes and syncs the group, and reports it to the engine.
//
// The writer waits while the disk is full. Any other error is final: the writer writes nothing
// more, and all waiters get the error.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_GROUP_WRITER_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_GROUP_WRITER_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "core/runtime/runtime.h"
#include "storage/engine_log/group.h"
#include "storage/engine_log/segments.h"
#include "storage/log/room_wait.h"

namespace paxosstore::storage::engine_log {

// The groups that are not written yet: one that is being filled, and the full ones before it. Gives
// each record its place in the log at once.
class GroupQueue {
 public:
  // The first group is the first one in segment `next`.
  GroupQueue(uint64_t segment_bytes, SegmentNumber next);

  // The group for a record of about this size.
  Group& Room(uint64_t bytes);
  // Closes the group that is being filled, and returns its number.
  GroupNumber Close();
  // The next group to write, if it is full or its number is at most `wanted`.
  std::optional<Group> Take(GroupNumber wanted);

  const Group& open() const { return open_; }
  // The oldest group in the queue.
  const Group& front() const { return closed_.empty() ? open_ : closed_.front(); }
  // The last group that contains a record.
  GroupNumber last_added() const { return open_.empty() ? open_.number - 1 : open_.number; }
  bool Read(Place place, uint64_t length, std::string* out) const;
  uint64_t payload_bytes() const;

 private:
  const uint64_t segment_bytes_;
  Group open_;
  std::deque<Group> closed_;
};

class GroupWriter {
 public:
  struct Events {
    absl::AnyInvocable<void(Done ready)> barrier;  // see EngineHooks; may be empty
    absl::AnyInvocable<void(const Group&)> durable;
    absl::AnyInvocable<void(const absl::Status&)> failed;  // called once
  };
  // `last` is the segment that was written last, 0 if none. `next` is the next one.
  GroupWriter(Segments* segments, Executor* executor, const Options& options, Events events,
              SegmentNumber last, SegmentNumber next);

  // Makes durable what opening has found, then runs `started`. From then on groups are written.
  void Start(const Tail& tail, absl::AnyInvocable<void()> started);

  // The group for a record of about this size.
  Group& Room(uint64_t bytes) { return queue_.Room(bytes); }
  // Call it after adding a record to that group.
  void Added();
  // Makes everything added so far durable now. `durable` may be empty.
  void Flush(Done durable);
  // Retries a write that has found the disk full. Call this when the disk has space again.
  void OnRoom() { room_wait_.End(); }
  // When this group is durable, everything added so far is durable.
  GroupNumber last_added() const { return queue_.last_added(); }
  GroupNumber durable() const { return durable_; }
  bool started() const { return started_; }
  // Segments before this one are completely durable and never written again.
  SegmentNumber whole_before() const { return last_; }

  const absl::Status& error() const { return error_; }
  void Fail(const absl::Status& error);

  // Copies these bytes to `*out` if they are not written yet; else returns false.
  bool ReadPending(SegmentNumber segment, uint64_t offset, uint64_t length, std::string* out) const;
  uint64_t pending_bytes() const { return queue_.payload_bytes() + flying_.payload_bytes(); }

  void CheckInvariants() const;

 private:
  void ArmTimer();
  void Pump();
  void Prepare();
  // True if the disk is full. Then it calls `again` later.
  bool AwaitRoom(const absl::Status& written, void (GroupWriter::*again)());
  void Ask();
  void Write();
  void OnSynced(const absl::Status& synced);
  void AnswerWaiters();

  Segments* const segments_;
  Executor* const executor_;
  const Options options_;
  Events events_;
  absl::Status error_;
  bool started_ = false;
  GroupQueue queue_;
  Group flying_;            // being written; number 0: none
  GroupNumber wanted_ = 0;  // write groups up to this one
  GroupNumber durable_ = 0;
  SegmentNumber last_;  // the segment of the last durable group
  bool timer_armed_ = false;
  std::deque<std::pair<GroupNumber, Done>> waiters_;
  RoomWait room_wait_{executor_};
  Alive alive_;
};

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_GROUP_WRITER_H_
