// Whether the replicas of a shard can be reached from this node, so that clients are told at once
// if they cannot. The shard's thread looks from time to time; any thread may ask.
#ifndef PAXOSSTORE_NET_SERVER_REACH_H_
#define PAXOSSTORE_NET_SERVER_REACH_H_

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/forward/tenancy.h"
#include "net/transport/tcp_network.h"

namespace paxosstore::net {

class Reach {
 public:
  // It must outlive this.
  explicit Reach(const TcpNetwork* network) : network_(network) {}

  // `has_met`: the others have had time to say whether they vote. Clients are not refused for what
  // may be over in a moment: a missing vote has to be seen twice.
  void Look(const Tenancy& tenancy, bool has_met);

  // Whoever passes a request on needs one replica: that one tells whether it reaches the others.
  bool Reaches(std::string_view object) const;
  // A quorum of every group.
  bool ReachesAll() const;

 private:
  void LookAtGroups(const Route& route, const Shard* member, const std::vector<ReplicaSet>& voters);
  bool ReachesOfOneGroup(uint32_t replicas) const;

  const TcpNetwork* const network_;
  std::vector<ReplicaSet> voters_before_;  // by group
  std::atomic<uint32_t> members_ = 0;
  // While the shard has one group.
  std::atomic<bool> is_member_ = false;
  std::atomic<uint32_t> voters_ = UINT32_MAX;
  // Otherwise, as of the last look. A connection that has come since may have changed it.
  std::atomic<bool> has_groups_ = false, reaches_all_ = false;
  std::atomic<uint32_t> connected_ = 0;
  std::array<std::atomic<uint64_t>, kSlots / 64> cut_off_ = {};  // a bit for each slot
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REACH_H_
