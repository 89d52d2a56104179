// One life of one shard, from the start of its process to its end, as its simulated node sees it.
//
// The shard is production code. It runs in this process (native_replica.h) or, built from another
// commit, in one of its own (sim/store/guest).
#ifndef PAXOSSTORE_SIM_STORE_REPLICA_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_REPLICA_REPLICA_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/messages/request.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/observer.h"
#include "core/replica/context/shard_stats.h"
#include "core/replica/shard.h"
#include "storage/engines/engine_options.h"
#include "storage/options.h"

namespace paxosstore::sim {

// The notifications that a replica sends to its host. They are called inside the replica's events.
class ReplicaEvents : public ShardObserver {
 public:
  // The store is open and durable, and the shard does not run yet. An error keeps it from running.
  virtual absl::Status OnOpened() = 0;
  virtual void OnServing() = 0;
  // The store could not be opened (`refused`), or has failed. The process must end.
  virtual void OnStopped(const absl::Status& why, bool refused) = 0;
  // The engine has reported that it holds the object durably, as of this entry.
  virtual void OnEngineTold(std::string_view object, EntryId entry) = 0;
  // See ShardContext::on_members.
  virtual void OnMembers(const Configuration& configuration) = 0;
  // The node has given the shard away. Its store is closed, and will be deleted.
  virtual void OnClosed() = 0;
};

struct ReplicaOptions {
  ShardOptions shard;
  storage::StoreOptions store;
  storage::EngineOptions engines;
};

// The name of the oracle that calls Applied and MayBeMadeAnew.
inline constexpr char kEngineKeepsName[] = "an engine keeps what it has told";

class Replica {
 public:
  virtual ~Replica() = default;

  // Opens the store, if the node holds the shard. The replica serves once the store is durable.
  // Call this function once.
  virtual void Start(const ReplicaOptions& options) = 0;
  virtual bool serves() const = 0;
  // Returns true if the replica serves and has a store. Without a store it forwards requests.
  virtual bool holds() const = 0;
  // REQUIRES: serves().
  virtual void Submit(Request request, ResultFn done) = 0;
  virtual ShardStats stats() const = 0;  // All counters are 0 before the replica serves.

  // --- The steps of an operator, as those of ReplicaLifecycle and Router. REQUIRES: serves(). ---
  virtual absl::StatusOr<uint64_t> Prepare() = 0;
  virtual bool DrainSlots(const SlotSet& slots) = 0;
  virtual absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change) = 0;
  struct Standing {
    Configuration members;
    std::vector<NodeId> taken_over;  // The members that have taken over.
    // Whether the node has the files of a replica that has seen a change of members.
    bool has_files = false;
  };
  virtual Standing standing() const = 0;

  // --- For oracles. These functions change nothing. ---

  // REQUIRES for all of them: OnOpened was called.
  virtual Generations generations() const = 0;
  // Returns the state of the object in the store.
  virtual absl::StatusOr<LogState> Load(const std::string& object) const = 0;
  // Returns the entry that the object's elements in the engine correspond to.
  virtual EntryId Applied(const std::string& object) const = 0;
  // Returns true if an entry later than `after` may have recreated or removed all elements of the
  // object.
  virtual bool MayBeMadeAnew(const std::string& object, EntryId after) const = 0;
  // These two functions return the state of the object in the shard. REQUIRES: holds().
  virtual LogState Inspect(const std::string& object) const = 0;
  virtual Shard::Elements InspectElements(const std::string& object) const = 0;
  // Returns false if the replica does not support Inspect and InspectElements.
  virtual bool CanBeCompared() const { return true; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_REPLICA_REPLICA_H_
