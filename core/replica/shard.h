// A shard hosts one slice of the objects on one node. An object is a key, or all keys that share a
// {tag}, and has its own Paxos log. It passes messages, client requests, timers and completed syncs
// to the parts without I/O (protocol/, core/paxoslog, core/model) and carries out their effects.
// Single-threaded: everything happens on its executor. README.md explains the parts.
#ifndef PAXOSSTORE_CORE_REPLICA_SHARD_H_
#define PAXOSSTORE_CORE_REPLICA_SHARD_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/cluster/member_change.h"
#include "core/elements/storage_engine.h"
#include "core/messages/message.h"
#include "core/messages/shard_service.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/context/shard_context.h"
#include "core/replica/context/shard_metrics.h"

namespace paxosstore {

// These structs are only declared, so that a new setting or counter recompiles only the code that
// uses them.
struct ShardOptions;
struct ShardStats;

class Shard final : public ShardService {
 public:
  // Starts the replica of a shard on the storage and runtime in `context`, and installs its message
  // handler on the network. All pointers in `context` must outlive the shard.
  Shard(ShardContext context, const ShardOptions& options);
  // Drops outstanding requests without running their callbacks.
  ~Shard() override;
  Shard(const Shard&) = delete;
  Shard& operator=(const Shard&) = delete;

  void Submit(Request&& request, ResultFn&& done) override;
  bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) override;
  // Lists a page of about `limit` objects that may have keys, starting at `from`, and passes it to
  // `done`. REQUIRES: all slots of the shard are on the same nodes (one group).
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) override;

  // The host calls this when the storage engine has made `object` durable up to log entry `entry`.
  void OnEngineDurable(std::string_view object, EntryId entry);
  // The host calls this when the storage engine has failed. The shard then stops permanently.
  void OnEngineFailure(absl::Status status);

  // Forces recovery from the remaining data of an object that could never be served again because
  // too many replicas have forgotten their votes (repair/recovery.h). Without `object`, this
  // applies to all such objects found in the next few seconds. Returns false if the object (or,
  // without `object`, every object) is not recovering here. The operator must give the command to
  // all replicas, and repeat it until all return false.
  bool Recover(const std::optional<std::string>& object);

  // Advances a membership change. Call it repeatedly, at any keeper (a member that votes on the
  // configuration), while it returns Unavailable. Returns OK when the change is complete, and
  // FailedPrecondition if it is not allowed. Both errors give the reason.
  absl::Status ChangeMembers(const MemberChange& change);
  Membership membership() const;
  // Returns the members and slot placement that this replica currently uses for quorums.
  const Configuration& configuration() const;
  bool is_member() const;
  // Returns whether this replica has finished the state transfer after the last membership change:
  // it has read every object whose replicas changed, and made the result durable.
  bool has_taken_over() const;
  // Returns, for each group (slots on the same nodes) of configuration().AllGroups(),
  // the replicas that are reachable and able to vote. The set is empty for a group that this
  // replica does not hold.
  std::vector<ReplicaSet> VotersByGroup() const;
  // Returns a page of the names of this replica's objects, for a client's KEYS or SCAN. Returns
  // nullopt if the shard has stopped, or has lost its disk and not yet learned which objects exist.
  std::optional<ListReply> ListHeld(const ListQuery& query) const;
  // Returns whether an earlier request of the same connection for the same object is unanswered.
  bool HasEarlier(const Request& request) const;
  // Refuses the blocked requests (such as BLPOP) in these slots. Returns true if all requests there
  // have been answered, so that the slots can move to another node.
  bool DismissWaiters(const SlotSet& slots);

  // Begins a clean shutdown: refuses every new request, and runs `drained` when the current ones
  // have ended.
  void Drain(absl::AnyInvocable<void() &&> drained);

  // Returns whether the replicas' clocks agree on the time (core/peers/cluster_time.h).
  bool KnowsTime() const;
  // Returns the RequestId::token for new requests: the cluster's time in Unix microseconds, by
  // which an object tells whether it may have forgotten a retried request. Returns 0 while the data
  // format is below kDataFormatOfTokens.
  uint64_t Token() const;
  uint64_t live_keys() const;
  // Returns the number of keys that have a time to live.
  uint64_t expiring_keys() const;
  ShardStats stats() const;
  const ShardMetrics& metrics() const;
  // Returns the last measured round-trip time to `node`, or nullopt if there is no measurement.
  std::optional<Duration> RoundTripTo(NodeId node) const;
  // Returns the bytes of data that this replica holds in memory because they are not on disk yet.
  // Unlike stats(), this never makes the store check its disk for free space, so the simulator's
  // checks can call it without changing the run.
  uint64_t backlog_bytes() const;

  // Checks the invariants of all parts, and of the objects that were used since the last call. The
  // simulator calls this after each event of the shard. It changes nothing that the shard acts on.
  void CheckInvariants();

  // Returns the object's log state as this replica knows it, without
  // asking other replicas.
  LogState Inspect(const std::string& object) const;
  // For the simulator's checks: an object's elements (hash fields, table rows and the like) in the
  // storage engine, and the log entry that they reflect.
  struct Elements {
    // The last log entry applied to the engine; 0 if the engine has nothing of the object.
    EntryId applied;
    std::vector<StorageEngine::Change> elements;
  };
  Elements InspectElements(const std::string& object) const;
  // Returns whether the object is in memory now.
  bool IsResident(const std::string& object) const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_SHARD_H_
