#include "core/forward/replica_lifecycle.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/cluster/members_object.h"
#include "core/replica/context/shard_stats.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// The first polling interval after a configuration change. It doubles with each poll.
constexpr Duration kFirstPause = Milliseconds(10);
// No empty disk is ever assigned this number, so the replica joins like one that has lost its disk.
constexpr uint64_t kNumberOfNoDisk = 4;

}  // namespace

ReplicaLifecycle::ReplicaLifecycle(Route route, Executor* executor, Network* network, Disk* disk,
                                   Duration notify_every, Hooks hooks)
    : route_(std::move(route)),
      executor_(executor),
      network_(network),
      notify_every_(notify_every),
      hooks_(std::move(hooks)),
      directory_(disk, hooks_.is_replica_file) {}

ReplicaLifecycle::~ReplicaLifecycle() { executor_->Cancel(timer_); }

void ReplicaLifecycle::Start() {
  Learn(Configuration(directory_.members()));
  if (route_.NamesSelf() || directory_.HasReplica()) Open();
}

void ReplicaLifecycle::Open() {
  if (!directory_.deleting() && !std::exchange(is_open_, true)) hooks_.open();
}

ShardContext ReplicaLifecycle::Complete(ShardContext context) {
  context.may_bootstrap &= !directory_.had_file() && !route_.members.changed();
  // A node that has left and come back is no longer an initial member.
  const Member* const own = route_.members.Find(route_.self);
  context.waits_to_be_added =
      own == nullptr || (own->blank != 0 && !PLANTED_BUG(kReturnsAsFounder));
  DECISION(kWholeNode,
           "opens its replica of shard {} in configuration {} (may bootstrap: {}, waits to be "
           "added: {})",
           route_.shard, route_.members.id, context.may_bootstrap, context.waits_to_be_added);
  context.on_members = [this,
                        also = std::move(context.on_members)](const Configuration& now) mutable {
    if (also != nullptr) also(now);
    Learn(now);
  };
  return context;
}

void ReplicaLifecycle::Attach(Shard* shard) {
  CHECK(opening());
  shard_ = shard;
}

absl::StatusOr<uint64_t> ReplicaLifecycle::Prepare() {
  if (route_.NamesSelf())
    return absl::UnavailableError("it has not received the latest membership change yet");
  Open();
  const uint64_t blank =
      shard_ == nullptr ? Generations::kBlankWithoutNumber : shard_->membership().blank;
  if (blank == 0 && !route_.members.changed())
    return kNumberOfNoDisk;  // the empty replica was damaged while it waited to be added
  if (directory_.deleting() || blank == 0)
    return absl::UnavailableError("it has not deleted its earlier replica yet");
  if (shard_ != nullptr && shard_->stats().disk_full)
    return absl::UnavailableError("its disk is full");
  if (blank == Generations::kBlankWithoutNumber)
    return absl::UnavailableError(
        "it is creating the files of a replica, which needs free disk space");
  return blank;
}

absl::Status ReplicaLifecycle::ChangeMembers(ConfigurationId seen, const MemberChange& change) {
  if (member() == nullptr || shard_->configuration().id != seen)
    return absl::UnavailableError("the membership has just changed");
  return shard_->ChangeMembers(change);
}

Membership ReplicaLifecycle::membership() const {
  if (member() != nullptr) {
    Membership own = shard_->membership();
    if (own.configuration.id == route_.members.id) return own;
  }
  return {route_.members, 0, {}, 0, 0, KeepersOf(*route_.placement, route_.shard, route_.members)};
}

// --- learning and announcing the configuration

bool ReplicaLifecycle::Receive(NodeId from, const MembersNotice& notice) {
  Learn(notice.configuration);
  if (notice.configuration.id < route_.members.id) return shard_ != nullptr && shard_->is_member();
  if (!notice.taken_over || route_.members.Find(from) == nullptr) {
    taken_over_.erase(from);
  } else if (taken_over_.insert(from).second && MayDelete()) {
    PollAfter(Duration());
  }
  return true;
}

void ReplicaLifecycle::Learn(const Configuration& members) {
  if (members.id <= route_.members.id) return;
  DECISION(kWholeNode, "routes shard {} by {} (has an open replica: {})", route_.shard, members,
           is_open_);
  route_.members = members;
  taken_over_.clear();
  directory_.Remember(members);
  hooks_.on_members(members);
  PollAfter(Duration());
}

void ReplicaLifecycle::Notify(NodeId node) {
  if (!route_.members.changed()) return;
  const bool taken_over = std::ranges::count(membership().taken_over, route_.self) > 0;
  const auto notice = std::make_shared<Message>(MembersNotice{route_.members, taken_over});
  notice->configuration = route_.members.id;
  network_->Send(node, notice);
}

// --- opening and deleting the replica

void ReplicaLifecycle::PollAfter(Duration pause) {
  pause_ = pause;
  executor_->Cancel(timer_);
  timer_ = executor_->After(pause, [this] { Poll(); });
}

void ReplicaLifecycle::Poll() {
  PollAfter(ExponentialBackoff{kFirstPause, notify_every_}.After(pause_));
  for (const NodeId node : hooks_.audience()) {
    if (node != route_.self && route_.members.Find(node) == nullptr &&
        !PLANTED_BUG(kOutsidersNotTold))
      Notify(node);
  }
  // The replica is deleted only at the second poll that allows it, because its last answers may
  // still be on their way to clients.
  const bool could_before = std::exchange(may_delete_, MayDelete());
  if (may_delete_ && !could_before) PollAfter(kFirstPause);
  if (may_delete_ && could_before) {
    SOMETIMES(kReplicaDeleted);
    DECISION(kWholeNode,
             "deletes its replica of shard {}: nodes {} have finished the state transfer of {}",
             route_.shard, taken_over_, route_.members);
    shard_ = nullptr;
    is_open_ = false;
    hooks_.close();
    directory_.Delete();
  }
  directory_.Continue();
  // A member without an open replica has lost its disk, and needs a new replica.
  if (route_.NamesSelf() && !PLANTED_BUG(kLostReplicaNotMade)) Open();
}

bool ReplicaLifecycle::MayDelete() const {
  if (shard_ == nullptr || shard_->is_member() || route_.members.WasRemoved(route_.self))
    return false;
  const Membership own = shard_->membership();
  if (own.blank != 0) return false;
  // This node has left and was added again. That later change has waited for the state transfer, so
  // the old replica is no longer needed.
  if (route_.NamesSelf()) return own.configuration.changed();
  return IsQuorum({taken_over_.begin(), taken_over_.end()}, route_.members) ||
         PLANTED_BUG(kDeletedBeforeTakeover);
}

}  // namespace paxosstore
