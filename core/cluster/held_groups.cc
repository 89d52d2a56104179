#include "core/cluster/held_groups.h"

#include <algorithm>
#include <set>

namespace paxosstore {

void HeldGroups::Regroup(const Configuration& now, NodeId self) {
  ranges_.clear();
  all_.clear();
  std::set<NodeId> others;
  for (const SlotGroup& held : now.AllGroups()) {
    if (!held.Has(self)) continue;
    Group& group = by_nodes_[{held.nodes, held.handover}];
    group = held.Replicas();
    group.self = group.IndexOf(self);
    group.incarnation = incarnation_;
    group.configuration = now.id;
    if (now.has_had_groups) group.rounds_before = now.id.value() * kRoundsOfConfiguration;
    ranges_.emplace_back(held.slots, &group);
    if (std::ranges::count(all_, &group) == 0) all_.push_back(&group);
    others.insert(held.nodes.begin(), held.nodes.end());
  }
  others.erase(self);
  neighbours_.assign(others.begin(), others.end());
  whole_ = now.groups.empty() ? all_.front() : nullptr;
}

void HeldGroups::SetIncarnation(Incarnation incarnation) {
  incarnation_ = incarnation;
  for (auto& [nodes, group] : by_nodes_) group.incarnation = incarnation;
}

bool HeldGroups::IsNeighbour(NodeId node) const {
  return std::ranges::binary_search(neighbours_, node);
}

const Group* HeldGroups::OfSlot(uint32_t slot) const {
  const auto range =
      std::ranges::lower_bound(ranges_, slot, {}, [](const auto& one) { return one.first.last; });
  return range != ranges_.end() && range->first.first <= slot ? range->second : nullptr;
}

}  // namespace paxosstore
