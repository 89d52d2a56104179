// The pending syncs of one open file, or of the directory. They are events of the disk's actor and
// complete in the order of the calls. Destroying this object drops them without running their
// completions.
#ifndef PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_SYNCS_H_
#define PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_SYNCS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/disk.h"
#include "sim/lib/disk/sync_observer.h"
#include "sim/lib/kernel/event_queue.h"

namespace paxosstore::sim {

class PendingSyncs {
 public:
  // One sync request.
  struct Asked {
    uint64_t upto = 0;  // the sync covers the disk operations with sequence numbers below this
    bool fails = false;
    SyncNumber number = {};  // the sync's id for SyncObserver; unset for directory syncs
    uint64_t journal = 0;    // the sync commits the Ext4Journal up to this position
    // The only folder that a directory sync covers, if it does not cover all.
    std::optional<std::string> folder = {};
  };
  // A callback that makes the data of a due sync durable, or simulates the sync's failure, and
  // returns the sync's status.
  using CompleteFn = absl::AnyInvocable<absl::Status(const Asked&)>;
  // A callback for each sync that is still pending when the PendingSyncs is destroyed.
  using DropFn = absl::AnyInvocable<void(const Asked&)>;

  PendingSyncs(EventQueue* queue, ActorId actor, CompleteFn complete, DropFn drop = nullptr);
  ~PendingSyncs();
  PendingSyncs(const PendingSyncs&) = delete;
  PendingSyncs& operator=(const PendingSyncs&) = delete;

  // Schedules a sync to complete at `at`, or after the previous sync if that is later. `done` then
  // receives its status.
  void Add(Instant at, const Asked& asked, Done done);
  // Completes a sync at once, ahead of the pending ones, and returns its status.
  absl::Status CompleteNow(const Asked& asked) { return complete_(asked); }

 private:
  struct Pending {
    TimerId event;
    Asked asked;
    Done done;
  };
  void RunFirst();

  EventQueue* const queue_;
  const ActorId actor_;
  CompleteFn complete_;
  DropFn drop_;
  Instant last_;
  std::vector<Pending> pending_;  // the unfinished syncs, oldest first; rarely more than one
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_SIM_DISK_SYNCS_H_
