// Tracks whether the replicas of a shard are reachable from this node, so that clients get an
// immediate error if they are not. The shard's thread polls periodically; any thread may query the
// result.
#ifndef PAXOSSTORE_NET_SERVER_REACH_H_
#define PAXOSSTORE_NET_SERVER_REACH_H_

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/forward/replica_lifecycle.h"
#include "net/transport/tcp_network.h"

namespace paxosstore::net {

class Reach {
 public:
  // Tracks the reachability of a shard's replicas over `network`, which must outlive this object.
  explicit Reach(const TcpNetwork* network) : network_(network) {}

  // Refreshes which replicas are reachable and able to vote. `has_met` says that the other replicas
  // have had time to report whether they vote. A replica counts as not voting only after two
  // consecutive polls, so that a transient state does not cause refusals.
  void Poll(const ReplicaLifecycle& lifecycle, bool has_met);

  // Returns whether enough replicas are reachable to serve a request for `object`: a quorum if this
  // node holds the object, or one replica if this node forwards the request.
  bool Reaches(std::string_view object) const;
  // Returns whether a quorum of replicas is reachable for every slot of the shard.
  bool ReachesAll() const;

 private:
  void PollGroups(const Route& route, const Shard* member, const std::vector<ReplicaSet>& voters);
  bool ReachesOfOneGroup(uint32_t replicas) const;

  const TcpNetwork* const network_;
  // For each slot group, the replicas that were able to vote at the previous poll.
  std::vector<ReplicaSet> voters_before_;
  std::atomic<uint32_t> members_ = 0;
  // Whether this node is a member of the shard. This field and `voters_` are used only while all
  // slots of the shard are on the same nodes.
  std::atomic<bool> is_member_ = false;
  std::atomic<uint32_t> voters_ = UINT32_MAX;
  // Whether the shard is divided into slot groups, and whether each group had a reachable quorum at
  // the last poll. This field and those below may be stale if a connection was established since.
  std::atomic<bool> has_groups_ = false, reaches_all_ = false;
  std::atomic<uint32_t> connected_ = 0;
  // One bit for each slot, set if too few of the slot's replicas were reachable at the last poll.
  std::array<std::atomic<uint64_t>, kSlots / 64> cut_off_ = {};
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REACH_H_
