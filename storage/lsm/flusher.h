// Makes memtables durable: writes them as tables of level 0, in the background, in steps.
//
//  1. It waits for the barrier: the log entries behind the batches are durable.
//  2. It writes two tables, one with meta records and one with elements.
//  3. It syncs the tables and their names.
//  4. It syncs the edit of the manifest. At this moment everything becomes durable at once.
//  5. It tells the directory and the host, some objects in each turn.
//
// If a table cannot be written because the disk is full, the flusher discards it and begins again
// later. The memtables are still in memory.
#ifndef PAXOSSTORE_STORAGE_LSM_FLUSHER_H_
#define PAXOSSTORE_STORAGE_LSM_FLUSHER_H_

#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/log/room_wait.h"
#include "storage/lsm/core.h"
#include "storage/lsm/merge_job.h"

namespace paxosstore::storage::lsm {

class Flusher {
 public:
  // `installed` runs after each flush, and again when all objects of the flush have been reported.
  Flusher(Core* core, absl::AnyInvocable<void()> installed)
      : core_(core), installed_(std::move(installed)) {}

  // `durable` runs when everything written before is durable. It may be empty.
  void Flush(Done durable);
  // Begins if there is work, but not inside the call.
  void StartSoon();
  // Retries a write that has found the disk full. Call this when the disk has space again.
  void OnRoom() { room_wait_.End(); }
  // Gives the latched error to all waiters.
  void FailWaiters();

 private:
  struct Waiter {
    BatchSeq upto;
    Done durable;
  };
  // What a flush makes durable for one object.
  struct Flushed {
    std::string object;
    EntryId applied;  // 0: dropped, or an import
    EntryId known_since;
  };
  // A durable flush whose objects have not all been reported yet.
  struct Installed {
    std::deque<Flushed> objects;
    size_t next = 0;
    BatchSeq before;  // batches up to this one were durable before
    BatchSeq upto;
  };

  void Start();
  void OnBarrier(const absl::Status& logged);
  std::unique_ptr<RecordCursor> Records(Family family) const;
  bool KeepMeta(std::string_view key, const RecordView& record);
  void Step();
  void Retry();
  void OnSynced(const absl::Status& synced);
  void Install(const absl::Status& edited);
  void TellSome();
  void TakeOver(const Flushed& flushed, BatchSeq before, BatchSeq upto);
  void RunWaiters();

  Core* const core_;
  absl::AnyInvocable<void()> installed_;
  std::deque<Waiter> waiters_;
  bool starting_ = false;
  bool running_ = false;
  size_t memtables_ = 0;  // number of frozen memtables in this flush
  BatchSeq upto_;
  std::vector<std::unique_ptr<MergeJob>> jobs_;
  std::deque<Flushed> flushed_;  // not a vector, because a growing vector would block the executor
  std::deque<Installed> telling_;
  std::unique_ptr<TableSync> sync_;
  RoomWait room_wait_{core_->executor};
  Alive alive_;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_FLUSHER_H_
