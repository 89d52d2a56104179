#include "sim/store/oracles/claim_book.h"

#include <algorithm>
#include <set>

namespace paxosstore::sim {

ClaimBook::ClaimBook(Ledger* ledger, const Placement* placement, ShardId shard)
    : ledger_(ledger),
      placement_(placement),
      shard_(shard),
      known_{placement->InitialMembersOf(shard)},
      nodes_(ledger->nodes()) {}

ObjectClaims& ClaimBook::Of(const ObjectTrack& track) {
  if (by_index_.size() <= track.index) by_index_.resize(track.index + 1);
  if (by_index_[track.index] != nullptr) return *by_index_[track.index];
  ObjectClaims& added = objects_.emplace_back();
  added.in_ledger = track.index;
  by_index_[track.index] = &added;
  by_slot_[track.slot].push_back(&added);
  return added;
}

const std::vector<ObjectClaims*>& ClaimBook::SlotOf(const ObjectClaims& object) {
  return by_slot_[TrackOf(object).slot];
}

void ClaimBook::CountBy(NodeId node, const Configuration& configuration) {
  if (configuration.id.value() == known_.size()) known_.push_back(configuration);
  CHECK_MSG(configuration.id <= newest() &&
                ToString(known_[configuration.id.value()]) == ToString(configuration),
            "node " + ToString(node) + " is the only node that uses the configuration " +
                ToString(configuration));
  NodeClaims& claims = Of(node);
  claims.counts_by = configuration.id;
  claims.newest_known = std::max(claims.newest_known, configuration.id);
  claims.listed = {};
}

std::vector<MembersTrack> ClaimBook::HistoriesUpTo(ConfigurationId last,
                                                   const Configuration* next) const {
  std::vector<std::vector<SlotGroup>> steps;
  for (size_t id = 0; id <= last.value(); ++id) steps.push_back(known_[id].AllGroups());
  if (next != nullptr) steps.push_back(next->AllGroups());
  std::set<uint32_t> firsts;
  for (const std::vector<SlotGroup>& groups : steps) {
    for (const SlotGroup& group : groups) firsts.insert(group.slots.first);
  }
  std::vector<MembersTrack> histories;
  for (const uint32_t slot : firsts) {
    MembersTrack& history = histories.emplace_back();
    for (const std::vector<SlotGroup>& groups : steps) {
      const SlotGroup* const group = FindGroup(groups, slot);
      CHECK_MSG(group != nullptr, "slot " + std::to_string(slot) + " has no replicas");
      history.Add(group->nodes, group->handover);
      history.slots = {slot, std::min(history.slots.last, group->slots.last)};
    }
  }
  return histories;
}

bool IsHolder(const MembersTrack& members, ConfigurationId configuration, NodeId node) {
  return std::ranges::count(members.configurations[configuration.value()], node) > 0;
}

bool HasQuorum(const MembersTrack& members, ConfigurationId configuration, NodeMask nodes) {
  return members.IsQuorum(configuration.value(),
                          [nodes](NodeId node) { return nodes[IndexOf(node)]; });
}

}  // namespace paxosstore::sim
