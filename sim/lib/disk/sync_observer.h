// Observes each sync of a disk's files. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_LIB_DISK_SYNC_OBSERVER_H_
#define PAXOSSTORE_SIM_LIB_DISK_SYNC_OBSERVER_H_

#include <cstdint>

#include "core/base/ids.h"
#include "sim/lib/kernel/determinism_hash.h"

namespace paxosstore::sim {

// Numbers the syncs of one disk from 1, in the order of the requests.
using SyncNumber = Id<struct SyncNumberTag, uint64_t>;

enum class SyncEnd : uint8_t {
  kOk,
  kFailed,
  kLied,  // the sync reported success but made nothing durable
  kLost,  // the sync never completed: the process died or, in a trace, the run ended
};

class SyncObserver {
 public:
  virtual ~SyncObserver() = default;

  // Called when a file sync is requested. `disk` is the actor that owns the disk.
  virtual void OnSyncAsked(ActorId disk, SyncNumber number) = 0;
  // Called once when a sync succeeds, fails or is lost; `end` says which. The call comes after the
  // sync has taken effect, and before its requester gets the result.
  virtual void OnSyncEnded(ActorId disk, SyncNumber number, SyncEnd end) = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_DISK_SYNC_OBSERVER_H_
