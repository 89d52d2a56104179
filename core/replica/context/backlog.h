// Limits the data that a replica holds in memory because it is not on disk yet. A majority does not
// wait for a slow disk, so without a limit the slow replica would run out of memory.
//
//   above half the limit   the writes of the replica's own clients wait
//   above the limit        the replica drops messages that would cause writes, as if the network
//                          had lost them, and catches up later
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_BACKLOG_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_BACKLOG_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/elements/element_batch.h"
#include "core/messages/message.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct ShardCore;

class Backlog {
 public:
  explicit Backlog(ShardCore* core) : core_(core) {}

  // Adds a log record that is being written to the backlog of data that is not on disk yet. Returns
  // the bytes counted, which the caller passes to OnDurable when the write has finished.
  [[nodiscard]] uint64_t OnWrite(const EntryRecord& record);
  // Does the same for several records, whose names and values have `content_bytes` together.
  [[nodiscard]] uint64_t OnWrite(size_t records, uint64_t content_bytes);
  // Removes a write that began at `began` from the backlog. Returns how long it took.
  Duration OnDurable(uint64_t bytes, Instant began);
  // Adds changes that were applied to the storage engine to the backlog of data that is not on disk
  // yet.
  void OnApplied(std::string_view object, const ElementBatch& batch);

  bool IsHalfFull() const;
  bool IsFull() const;
  // Returns true if no new write may begin, because the data that is not on disk yet exceeds half
  // of its limit. RequestScheduler::RescheduleAll is called when writes may resume.
  bool HoldsBackWrites();
  // Returns true if `message` must be dropped, because it may cause writes and the data that is not
  // on disk yet exceeds its limit.
  bool Ignores(const Message& message);

  uint64_t bytes() const { return of_log_ + of_engine_; }
  // Returns how long the last log write waited for the disk, in whole milliseconds. Returns zero if
  // that is too short to matter for any timer, or if no write is waiting now.
  Duration DiskDelay() const;
  // Returns whether the disk cannot keep up: pending log writes have made no progress for
  // ShardOptions::request_timeout, or a peer's message was dropped within that time because too
  // much data was waiting for the disk.
  bool IsStalled() const;

  // Checks that the storage engine is being flushed whenever its unflushed data exceeds a quarter
  // of ShardOptions::backlog_bytes_max.
  void CheckInvariants() const;

 private:
  uint64_t Counted() const;
  void FlushIfDue();
  void OnShrunk();

  ShardCore* core_;
  uint64_t of_log_ = 0;
  // Bytes applied to the storage engine that are not yet known to be durable.
  uint64_t of_engine_ = 0;
  bool flushing_ = false;
  bool has_held_back_ = false;
  // When the pending log writes last made progress: when the first began, or one became durable.
  Instant awaited_since_;
  Duration last_write_took_;
  std::optional<Instant> ignored_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_BACKLOG_H_
