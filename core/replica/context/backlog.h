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
#include "core/runtime/time.h"

namespace paxosstore {

struct ShardCore;

class Backlog {
 public:
  explicit Backlog(ShardCore* core) : core_(core) {}

  // Counts a record that is being written to the log. Returns the bytes to pass to OnDurable.
  [[nodiscard]] uint64_t OnWrite(const EntryRecord& record);
  void OnDurable(uint64_t bytes);
  // Counts changes that were applied to the storage engine and may not be durable yet.
  void OnApplied(std::string_view object, const ElementBatch& batch);

  bool IsHalfFull() const;
  bool IsFull() const;
  // Returns true if no new write may begin, because the data that is not on disk yet exceeds half
  // of its limit. RequestScheduler::RescheduleAll is called when writes may resume.
  bool HoldsBackWrites();
  bool Ignores(const Message& message);

  uint64_t bytes() const { return of_log_ + of_engine_; }
  // Returns whether pending log writes have made no progress for `request_timeout`, or a message
  // was dropped within that time.
  bool IsStalled() const;

  // Checks that the engine is being flushed whenever its share exceeds a quarter of the limit.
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
  Instant awaited_since_;  // since when log writes are pending without any becoming durable
  std::optional<Instant> ignored_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_BACKLOG_H_
