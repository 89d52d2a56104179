// The interface through which a simulated node drives one shard, from the start of its process to
// its end.
//
// The shard is production code. It runs in this process (native_replica.h) or, built from another
// commit, in one of its own (sim/store/shards/guest).
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/messages/request.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/boxed_options.h"
#include "core/replica/context/observer.h"
#include "core/replica/shard.h"
#include "core/wire/frame.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::sim {

// The notifications that a replica sends to its host. They are called inside the replica's events.
class ReplicaEvents : public ShardObserver {
 public:
  // Called when the store is open and durable, before the shard runs. Returning an error keeps the
  // shard from running.
  virtual absl::Status OnOpened() = 0;
  virtual void OnServing() = 0;
  // Called when the store has failed with `why`, or could not be opened if `refused` is true. The
  // host must end the process.
  virtual void OnStopped(const absl::Status& why, bool refused) = 0;
  // Called when the storage engine reports that it holds the object's data durably as of `entry`.
  virtual void OnEngineTold(std::string_view object, EntryId entry) = 0;
  // Called when the replica begins to use `configuration` for quorums.
  virtual void OnMembers(const Configuration& configuration) = 0;
  // Called when the node has given the shard away. Its store is closed, and will be deleted.
  virtual void OnClosed() = 0;
};

struct ReplicaOptions {
  BoxedShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines;
};

class Replica {
 public:
  virtual ~Replica() = default;

  // Opens the store, if the node holds the shard. The replica serves once the store is durable.
  // Call this function once.
  virtual void Start(const ReplicaOptions& options) = 0;
  virtual bool serves() const = 0;
  // Returns true if the replica serves and has a store. Without a store it forwards requests.
  virtual bool holds() const = 0;
  // Submits a client request, and passes its result to `done`. REQUIRES: serves().
  virtual void Submit(Request request, ResultFn done) = 0;
  // Returns the shard's counters, which are all 0 before the replica serves.
  virtual ShardStats stats() const = 0;

  // --- The steps of a change of members. REQUIRES: serves(). ---
  // Creates an empty replica so that the node can be added, and returns the random id of its disk.
  virtual absl::StatusOr<uint64_t> Prepare() = 0;
  // Prepares the replica to give `slots` away. Returns true once it has no open request for them.
  virtual bool DrainSlots(const SlotSet& slots) = 0;
  // Advances `change`, which was planned on configuration `seen`. Retry while it returns
  // Unavailable.
  virtual absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change) = 0;
  // The replica's view of the shard's membership.
  struct Standing {
    Configuration members;
    // The members that are known to have finished their state transfer for this configuration.
    std::vector<NodeId> taken_over;
    // True if the node still has a store for the shard, and that store has seen a change of
    // members.
    bool has_files = false;
  };
  virtual Standing standing() const = 0;

  // --- For oracles. These functions change nothing. ---

  // Returns the store's record of data losses and of the members. REQUIRES, like the functions
  // below: ReplicaEvents::OnOpened was called.
  virtual Generations generations() const = 0;
  // Reads the object's log state (its newest chosen entry and its pending vote) from the store.
  virtual absl::StatusOr<LogState> Load(const std::string& object) const = 0;
  // Returns the last log entry of the object that the storage engine has applied, or 0 if the
  // engine has no data of the object.
  virtual EntryId Applied(const std::string& object) const = 0;
  // Returns true if an entry later than `after` may have recreated or removed all elements of the
  // object.
  virtual bool MayBeMadeAnew(const std::string& object, EntryId after) const = 0;
  // Inspect returns the running shard's log state of the object, and InspectElements its data in
  // the storage engine. REQUIRES: holds().
  virtual LogState Inspect(const std::string& object) const = 0;
  virtual Shard::Elements InspectElements(const std::string& object) const = 0;
  // Returns false if the replica does not support Inspect and InspectElements.
  virtual bool CanBeCompared() const { return true; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_H_
