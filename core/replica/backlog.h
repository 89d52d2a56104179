// What a replica holds in memory because its disk does not have it yet. A majority does not wait
// for a slow disk, so without a limit that replica would be given more until its memory is full.
//
//   from half the limit   the writes of its own clients wait
//   from the limit        it ignores what would have to be written, as if the network had lost it,
//                         and catches up later
#ifndef PAXOSSTORE_CORE_REPLICA_BACKLOG_H_
#define PAXOSSTORE_CORE_REPLICA_BACKLOG_H_

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/elements/element_batch.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/message.h"
#include "core/runtime/time.h"

namespace paxosstore {

struct ShardCore;

class Backlog {
 public:
  explicit Backlog(ShardCore* core) : core_(core) {}

  // The record goes to the log. Returns what OnDurable has to be told.
  [[nodiscard]] uint64_t OnWrite(const EntryRecord& record);
  void OnDurable(uint64_t bytes);
  // The engine has got these changes.
  void OnApplied(std::string_view object, const ElementBatch& batch);

  bool IsHalfFull() const;
  bool IsFull() const;
  // True: no new write may begin now. ShardEvents::LookAtAllAgain tells when.
  bool HoldsBackWrites();
  bool Ignores(const Message& message);

  uint64_t bytes() const { return of_log_ + of_engine_; }
  // No write has ended for as long as a request may take, or something was ignored in that time.
  bool IsStalled() const;

 private:
  uint64_t Counted() const;
  void FlushIfDue();
  void OnShrunk();

  ShardCore* core_;
  uint64_t of_log_ = 0;
  uint64_t of_engine_ = 0;  // since the last flush that was asked for here
  bool flushing_ = false;
  bool has_held_back_ = false;
  Instant awaited_since_;  // the log, without any record becoming durable
  std::optional<Instant> ignored_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_BACKLOG_H_
