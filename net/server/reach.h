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
  // `network` must outlive this object.
  explicit Reach(const TcpNetwork* network) : network_(network) {}

  // Polls the shard's state. `has_met` says that the other replicas have had time to report whether
  // they vote. A replica counts as not voting only after two consecutive polls, so that a transient
  // state does not cause refusals.
  void Poll(const ReplicaLifecycle& lifecycle, bool has_met);

  // Whether a request for `object` can be served. A replica needs a quorum. A node that forwards
  // the request needs only one replica, which then reports whether it reaches the others.
  bool Reaches(std::string_view object) const;
  // Whether a quorum of every group is reachable.
  bool ReachesAll() const;

 private:
  void PollGroups(const Route& route, const Shard* member, const std::vector<ReplicaSet>& voters);
  bool ReachesOfOneGroup(uint32_t replicas) const;

  const TcpNetwork* const network_;
  std::vector<ReplicaSet> voters_before_;  // by group
  std::atomic<uint32_t> members_ = 0;
  // These are used while the shard has one group.
  std::atomic<bool> is_member_ = false;
  std::atomic<uint32_t> voters_ = UINT32_MAX;
  // These are used if the shard has several groups. They reflect the last poll, so a connection
  // that was established since then may have made them stale.
  std::atomic<bool> has_groups_ = false, reaches_all_ = false;
  std::atomic<uint32_t> connected_ = 0;
  std::array<std::atomic<uint64_t>, kSlots / 64> cut_off_ = {};  // a bit for each slot
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REACH_H_
