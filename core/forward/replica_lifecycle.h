// Creates, opens and deletes this node's replica of a shard. A shard moves by membership changes
// (core/replica/membership): one node is added, and then another one is released, which means that
// it gives up the shard but stays in the cluster. A replica that keeps some of its slots stays
// open, and removes the rest (membership/moved_slot_cleaner.h).
//
//   none --Prepare--> empty --added--> member --released--> left --taken over--> none
//
// The files of a released replica are deleted when a majority of each group of replicas has
// finished its state transfer (has "taken over"), that is, has durably copied what the earlier
// members decided. A node that was removed from the cluster keeps its files.
//
// Members notify each other of configuration changes. This class notifies all other nodes, and
// stores the newest configuration that it receives.
#ifndef PAXOSSTORE_CORE_FORWARD_REPLICA_LIFECYCLE_H_
#define PAXOSSTORE_CORE_FORWARD_REPLICA_LIFECYCLE_H_

#include <cstdint>
#include <functional>
#include <set>
#include <vector>

#include "absl/status/statusor.h"
#include "core/cluster/route.h"
#include "core/forward/shard_directory.h"
#include "core/messages/message.h"
#include "core/replica/shard.h"

namespace paxosstore {

class ReplicaLifecycle {
 public:
  // Callbacks provided by the code that runs the shard (the server or the simulator).
  struct Hooks {
    // Starts opening the replica's storage. When it is open, the callee must create a Shard with
    // the context that ReplicaLifecycle::Complete returns, and pass it to ReplicaLifecycle::Attach.
    std::function<void()> open;
    // Destroys the replica's Shard object and closes its storage, so that the files can be deleted.
    std::function<void()> close;
    // Called when a newer configuration is learned, before anything is sent to its members.
    std::function<void(const Configuration&)> on_members;
    // Returns the nodes to which messages can be sent.
    std::function<std::vector<NodeId>()> audience;
    ShardDirectory::IsReplicaFile is_replica_file;
  };
  // Creates the manager of this node's replica of the shard in `route`. Nodes that are not members
  // are sent the configuration at least once per `notify_every`. All pointers must outlive this
  // object.
  ReplicaLifecycle(Route route, Executor* executor, Network* network, Disk* disk,
                   Duration notify_every, Hooks hooks);
  ~ReplicaLifecycle();

  // Loads the stored configuration, and opens the replica if this node is a member of the shard or
  // still has a replica's files. Call it once.
  void Start();
  // Returns `context` with the membership settings and callbacks that a new Shard needs.
  ShardContext Complete(ShardContext context);
  // Registers the Shard that was created in response to Hooks::open.
  // REQUIRES: opening().
  void Attach(Shard* shard);
  // Creates an empty replica so that this node can be added to the shard. Returns the random id of
  // the empty disk, which the membership change must record as Member::blank. Retry while the
  // result is Unavailable.
  absl::StatusOr<uint64_t> Prepare();
  // Advances the membership change `change` at this node's replica. Call it repeatedly while it
  // returns Unavailable; OK means that the change is complete. Also returns Unavailable if this
  // node is not a member, or its configuration is not `seen`, the one on which the caller planned.
  absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change);

  // Handles a notice in which `from` reports the shard's configuration and whether it has finished
  // its state transfer. Returns false if the notice must not be delivered to the local replica: its
  // configuration is outdated, and this node has no replica that is a member.
  bool Receive(NodeId from, const MembersNotice& notice);
  // Sends the shard's configuration to `node`, unless the members have never changed.
  void Notify(NodeId node);

  const Route& route() const { return route_; }
  // Returns whether Hooks::open has been called and Attach has not followed yet.
  bool opening() const { return is_open_ && shard_ == nullptr; }
  // Returns this node's replica of the shard, or null if none is open.
  Shard* shard() const { return shard_; }
  // Returns the replica if it is a voting member, and null otherwise.
  Shard* member() const {
    return shard_ != nullptr && route_.NamesSelf() && shard_->is_member() ? shard_ : nullptr;
  }
  // Returns this node's replica if it is a voting member and all members hold all of the shard's
  // objects. Returns null otherwise, such as when slots are split among different sets of nodes.
  Shard* holder_of_all() const {
    const bool is_one = member() != nullptr && shard_->configuration().groups.empty();
    return is_one ? shard_ : nullptr;
  }
  // Returns the shard's membership as this node's replica sees it. Without a replica that is a
  // member and has adopted the newest known configuration, only that configuration and its keepers
  // (the members that vote on configuration changes) are filled in.
  Membership membership() const;

  // Checks that no replica is open while its files are being deleted, that route() is at least as
  // new as the replica's configuration, and that only members are recorded as having finished the
  // state transfer.
  void CheckInvariants() const;

 private:
  void Learn(const Configuration& members);
  void Open();
  bool MayDelete() const;
  void Poll();
  void PollAfter(Duration pause);

  Route route_;
  Executor* const executor_;
  Network* const network_;
  const Duration notify_every_;
  const Hooks hooks_;
  ShardDirectory directory_;
  bool is_open_ = false;
  // True if the last periodic check found that the replica is no longer needed. Its files are
  // deleted when two checks in a row find this.
  bool may_delete_ = false;
  Shard* shard_ = nullptr;
  // The members that have reported that they have durably copied all data they need under the
  // newest configuration (state transfer).
  std::set<NodeId> taken_over_;
  Duration pause_;
  TimerId timer_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REPLICA_LIFECYCLE_H_
