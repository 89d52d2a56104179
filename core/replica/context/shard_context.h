// What the host of a shard gives it: its identity, the runtime interfaces, its storage, and the
// callbacks through which it reports to the host.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CONTEXT_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CONTEXT_H_

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/cluster/placement.h"
#include "core/elements/storage_engine.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/observer.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class OwnerLink;
class WaitingOrder;

class ObjectGate;

struct ShardContext {
  NodeId self;
  ShardId shard;
  const Placement* placement;
  Clock* clock;
  Executor* executor;
  Network* network;
  Random* random;
  EntryStore* store;
  StorageEngine* engine;
  ShardObserver* observer = nullptr;
  // Called once when the store has failed. The shard no longer answers anything: destroy it and
  // reopen everything. The code kAborted means that the disk is in an older state than the other
  // replicas remember: reopen it with StoreOptions::memory_lost.
  absl::AnyInvocable<void(absl::Status)> on_failure;
  // Called with the shard's membership configuration at the start, unless it is the initial one,
  // and after each change, before anything is sent to the new members. It must not call the shard.
  // A shard that has left the configuration no longer answers anything.
  absl::AnyInvocable<void(const Configuration&)> on_members = nullptr;
  // Whether this replica may bootstrap a new cluster. It is false if the cluster is known to exist;
  // initial members with empty disks then do not form a new one.
  bool may_bootstrap = true;
  // Set if the node is known not to be a member of the shard. With an empty disk it then waits for
  // a membership change to add it, even if the initial configuration lists it.
  bool waits_to_be_added = false;
  // Decides which objects may be served. If it is null, all may.
  const ObjectGate* gate = nullptr;
  // Orders the blocked requests of all nodes. If it is null, the nodes race for each element.
  WaitingOrder* waiting_order = nullptr;
  // Reaches the owners of contended objects. If it is null, the replica proposes all its writes.
  OwnerLink* owner_link = nullptr;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_CONTEXT_H_
