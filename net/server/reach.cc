#include "net/server/reach.h"

#include <algorithm>
#include <utility>

namespace paxosstore::net {

void Reach::Look(const Tenancy& tenancy, bool has_met) {
  const Route& route = tenancy.route();
  const Shard* const member = tenancy.member();
  const bool has_groups = !route.members.groups.empty();
  std::vector<uint32_t> voters(has_groups ? route.members.groups.size() : 1, UINT32_MAX);
  if (has_met && member != nullptr && member->configuration().id == route.members.id)
    voters = has_groups ? member->VotersByGroup() : std::vector{member->stats().voters};
  const std::vector<uint32_t> before = std::exchange(voters_before_, voters);
  for (size_t i = 0; i < voters.size(); ++i)
    voters[i] = std::max(voters[i], i < before.size() ? before[i] : UINT32_MAX);
  if (has_groups) LookAtGroups(route, member, voters);
  voters_ = has_groups ? UINT32_MAX : voters.front();
  members_ = static_cast<uint32_t>(route.members.members.size());
  is_member_ = member != nullptr;
  has_groups_ = has_groups;
}

void Reach::LookAtGroups(const Route& route, const Shard* member,
                         const std::vector<uint32_t>& voters) {
  std::array<uint64_t, kSlots / 64> cut_off = {};
  bool reaches_all = true;
  for (size_t i = 0; i < voters.size(); ++i) {
    const SlotGroup& group = route.members.groups[i];
    const bool is_held = member != nullptr && group.Has(route.self);
    auto reached = static_cast<uint32_t>(std::ranges::count_if(
        group.nodes, [this](NodeId node) { return network_->Connected(node); }));
    if (is_held) reached = std::min(reached + 1, voters[i]);
    const bool has_majority = 2 * reached > group.nodes.size();
    reaches_all &= has_majority;
    if (is_held ? has_majority : reached > 0) continue;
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
