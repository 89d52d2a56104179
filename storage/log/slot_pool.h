// Keeps spare slots ready, so that opening a segment never waits. Has new slots made, takes back
// used ones, and removes surplus ones.
//
// The pool gives out a slot only when it is durably listed as one in which the log may end. So a
// start notices if the slot is lost. The file stays while it is listed.
#ifndef PAXOSSTORE_STORAGE_LOG_SLOT_POOL_H_
#define PAXOSSTORE_STORAGE_LOG_SLOT_POOL_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/log/log_end.h"
#include "storage/log/slot.h"
#include "storage/options.h"

namespace paxosstore::storage {

// Makes new slots in the background, one at a time. It writes and syncs zeros, so that later
// overwrites sync fast. Then it gives the file its name and makes the name durable. So a file with
// the name of a slot always has a sound slot header.
class SlotMaker {
 public:
  struct Events {
    absl::AnyInvocable<bool()> is_awaited;  // whether the log may be waiting for this slot
    // Gets the slot or an error. Runs only from completions of the disk.
    absl::AnyInvocable<void(absl::StatusOr<Slot>)> made;
  };
  SlotMaker(Disk* disk, const StoreOptions& options, LogMark mark, uint64_t next_slot,
            Events events)
      : disk_(disk),
        options_(options),
        mark_(mark),
        next_slot_(next_slot),
        events_(std::move(events)) {}

  bool making() const { return making_; }
  // If this fails, no slot is being made. REQUIRES: !making().
  absl::Status Begin();

 private:
  absl::Status OpenFile();
  absl::Status WriteZeros();
  void OnZeroed(const absl::Status& synced);
  absl::Status NameSlot();
  void OnNamed(const absl::Status& named);
  absl::Status Fail(const absl::Status& status);

  Disk* const disk_;
  const StoreOptions options_;
  const LogMark mark_;
  uint64_t next_slot_;
  Events events_;
  bool making_ = false;
  Slot slot_;                  // valid while making_
  uint64_t synced_bytes_ = 0;  // of slot_
  std::string zeros_;          // as many as the longest chunk had
  Alive alive_;
};

class SlotPool {
 public:
  // `changed` runs when a spare is ready or could not be made. It runs only from completions of the
  // disk.
  SlotPool(Disk* disk, const StoreOptions& options, LogMark mark, uint64_t next_slot,
           absl::AnyInvocable<void()> changed);

  // What recovery has found: free slots, and the names of unfinished and damaged ones.
  struct Found {
    std::vector<Slot> spares;
    std::vector<std::string> unfinished;
    std::vector<std::string> damaged;
    std::vector<ListedSlot> salvaged;  // The slots of the salvaged segments that are still in use.
  };
  void Adopt(Found found) { found_ = std::move(found); }
  // `listed` is what is durably listed so far. Without this call nothing is listed. Call it before
  // Start.
  void ListIn(ListSlots list, std::vector<ListedSlot> listed);
  // From now on the pool changes the disk: it removes surplus slots and makes missing ones. `last`
  // is the slot in which the log ends, null if there is none. REQUIRES: the names that recovery
  // found are durable.
  void Start(const Slot* last);

  // While the disk is nearly full, the pool keeps only one spare.
  void SetShortOfRoom(bool is_short);

  bool HasSpare() const;
  // REQUIRES: HasSpare().
  Slot Take();
  // Takes back a slot that nothing needs any more, not even after a crash.
  void Give(Slot slot);
  // REQUIRES: !HasSpare(). OK if a spare is being made or will be. Otherwise the reason, for
  // example a full disk. Spares may still come back through Give.
  absl::Status AwaitSpare();
  uint64_t spares() const { return spares_.size(); }

 private:
  uint64_t Wanted() const;
  void List();
  void OnListed(const absl::Status& durable);
  void Remove(Slot slot);
  void Refill();
  void OnMade(absl::StatusOr<Slot> slot);

  Disk* const disk_;
  const StoreOptions options_;
  SlotMaker maker_;
  absl::AnyInvocable<void()> changed_;
  absl::Status error_;
  bool has_just_failed_ = false;
  bool short_of_room_ = false;
  std::deque<Slot> spares_;    // the first one is given out next
  std::vector<Slot> removed_;  // removed, but still listed

  ListSlots list_;
  std::optional<ListedSlot> last_;   // the slot given out last
  std::vector<ListedSlot> listed_;   // durably listed
  std::vector<ListedSlot> listing_;  // being written to the list
  // Start consumes the results of recovery. Only `salvaged` is kept, and shrinks as those slots
  // come back.
  Found found_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SLOT_POOL_H_
