#include "net/server/reach.h"

#include <algorithm>
#include <utility>

namespace paxosstore::net {

void Reach::Poll(const ReplicaLifecycle& lifecycle, bool has_met) {
  const Route& route = lifecycle.route();
  const Shard* const member = lifecycle.member();
  const bool has_groups = !route.members.groups.empty();
  const ReplicaSet all = ReplicaSet().set();
  std::vector<ReplicaSet> voters(has_groups ? route.members.groups.size() : 1, all);
  if (has_met && member != nullptr && member->configuration().id == route.members.id)
    voters = member->VotersByGroup();
  const std::vector<ReplicaSet> before = std::exchange(voters_before_, voters);
  for (size_t i = 0; i < voters.size(); ++i) voters[i] |= i < before.size() ? before[i] : all;
  if (has_groups) PollGroups(route, member, voters);
  voters_ = has_groups ? UINT32_MAX : static_cast<uint32_t>(voters.front().count());
  members_ = static_cast<uint32_t>(route.members.members.size());
  is_member_ = member != nullptr;
  has_groups_ = has_groups;
}

void Reach::PollGroups(const Route& route, const Shard* member,
                       const std::vector<ReplicaSet>& voters) {
  std::array<uint64_t, kSlots / 64> cut_off = {};
  bool reaches_all = true;
  for (size_t i = 0; i < voters.size(); ++i) {
    const SlotGroup& group = route.members.groups[i];
    const bool is_held = member != nullptr && group.Has(route.self);
    const Group replicas = group.Replicas();
    ReplicaSet reached =
        replicas.Where([&](ReplicaIndex at) { return network_->Connected(group.nodes[at]); });
    if (is_held) reached = reached.set(replicas.IndexOf(route.self)) & voters[i];
    const bool has_quorum = replicas.IsQuorum(reached);
    reaches_all &= has_quorum;
    if (is_held ? has_quorum : reached.any()) continue;
    for (uint32_t slot = group.slots.first; slot <= group.slots.last; ++slot)
      cut_off[slot / 64] |= uint64_t{1} << slot % 64;
  }
  std::ranges::copy(cut_off, cut_off_.begin());
  reaches_all_ = reaches_all;
  connected_ = network_->peers_up();
}

bool Reach::ReachesOfOneGroup(uint32_t replicas) const {
  const uint32_t connected = network_->peers_up();
  return (is_member_ ? std::min(connected + 1, voters_.load()) : connected) >= replicas;
}

bool Reach::Reaches(std::string_view object) const {
  if (!has_groups_) return ReachesOfOneGroup(is_member_ ? members_ / 2 + 1 : 1);
  if (network_->peers_up() > connected_ || reaches_all_) return true;
  const uint32_t slot = SlotOfObject(object);
  return (cut_off_[slot / 64] >> slot % 64 & 1) == 0;
}

bool Reach::ReachesAll() const {
  if (!has_groups_) return ReachesOfOneGroup(members_ / 2 + 1);
  const uint32_t connected = network_->peers_up();
  return (connected > connected_ && connected + 1 >= members_) || reaches_all_;
}

}  // namespace paxosstore::net
