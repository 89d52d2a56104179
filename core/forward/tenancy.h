// Whether this node has a replica of a shard. A shard moves by changes of its members
// (core/replica/membership): one node is added, and then another one is released. A replica that
// keeps some of its slots stays open, and removes the rest (membership/leftovers.h).
//
//   none --Prepare--> empty --added--> member --released--> left --taken over--> none
//
// The files of a released replica are deleted when a majority of each group has taken over
// everything. Those of a node that was removed from the cluster stay.
//
// Members tell each other of changes. This tells all other nodes, and remembers what it is told.
#ifndef PAXOSSTORE_CORE_FORWARD_TENANCY_H_
#define PAXOSSTORE_CORE_FORWARD_TENANCY_H_

#include <cstdint>
#include <functional>
#include <set>
#include <vector>

#include "absl/status/statusor.h"
#include "core/forward/route.h"
#include "core/forward/shard_folder.h"
#include "core/replica/message.h"
#include "core/replica/shard.h"

namespace paxosstore {

class Tenancy {
 public:
  // What the host of the shard does.
  struct Hooks {
    // Opens the store. When that is done, it makes a Shard with Complete, and calls Attach.
    std::function<void()> open;
    // Destroys the Shard and the store.
    std::function<void()> close;
    // Newer members are known. Called before anything is sent to them.
    std::function<void(const Configuration&)> on_members;
    // The nodes to which messages can be sent.
    std::function<std::vector<NodeId>()> audience;
    ShardFolder::IsReplicaFile is_replica_file;
  };
  // All pointers must outlive it.
  Tenancy(Route route, Executor* executor, Network* network, Disk* disk, Duration tell_every,
          Hooks hooks);
  ~Tenancy();

  // Call it once.
  void Start();
  // Adds what a new Shard has to know, and has to tell.
  Shard::Context Complete(Shard::Context context);
  void Attach(Shard* shard);
  // Makes an empty replica, and returns its Member::blank. Call it again while it is Unavailable.
  absl::StatusOr<uint64_t> Prepare();
  // As Shard::ChangeMembers, if the members are still those of `seen`.
  absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change);

  // False: it is outdated, and the replica must not hear it.
  bool Receive(NodeId from, const MembersNotice& notice);
  void Tell(NodeId node);

  const Route& route() const { return route_; }
  bool opening() const { return is_open_ && shard_ == nullptr; }
  Shard* shard() const { return shard_; }  // null if none is open
  // Null unless it votes.
  Shard* member() const {
    return shard_ != nullptr && route_.NamesSelf() && shard_->is_member() ? shard_ : nullptr;
  }
  // Also null if the shard has several groups.
  Shard* holder_of_all() const {
    const bool is_one = member() != nullptr && shard_->configuration().groups.empty();
    return is_one ? shard_ : nullptr;
  }
  // The replica's view, or only the members if it is not one of them.
  Membership membership() const;

 private:
  void Learn(const Configuration& members);
  void Open();
  bool MayDelete() const;
  void Look();
  void LookAfter(Duration pause);

  Route route_;
  Executor* const executor_;
  Network* const network_;
  const Duration tell_every_;
  const Hooks hooks_;
  ShardFolder folder_;
  bool is_open_ = false;
  bool may_delete_ = false;  // at the last look
  Shard* shard_ = nullptr;
  std::set<NodeId> taken_over_;  // members of the route that have said so
  Duration pause_;
  TimerId timer_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_TENANCY_H_
