#include "net/server/node_facts.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {
namespace {

void Arrange(const NodeFacts& facts, bool reaches_all, Placement::Nodes& order) {
  if (!reaches_all)
    std::ranges::stable_partition(order, [&](NodeId node) { return node != facts.self; });
  const bool is_cut_off =
      MUTATE(kCutOffNodeClaimsSlots, facts.IsCutOffFrom(order, reaches_all), false);
  std::ranges::stable_partition(
      order, [&](NodeId node) { return facts.down.contains(node) == is_cut_off; });
  // A new node may not have learned yet that the initial members have been removed.
  std::erase_if(order, [&](NodeId node) {
    return std::ranges::count(facts.all, node, &NodeFacts::Peer::id) == 0;
  });
  if (order.empty()) order.push_back(facts.self);
}

}  // namespace

std::vector<NodeFacts::Peer> NodeFacts::Everybody() const {
  std::vector<Peer> peers = all;
  peers.insert(peers.end(), idle.begin(), idle.end());
  return peers;
}

const NodeFacts::Peer& NodeFacts::Find(NodeId id) const {
  const auto found = std::ranges::find(all, id, &Peer::id);
  CHECK(found != all.end());
  return *found;
}

// While slots move, half of their holders can be a quorum.
bool NodeFacts::IsCutOffFrom(const Placement::Nodes& order, bool reaches_all) const {
  const auto unreached =
      std::ranges::count_if(order, [this](NodeId node) { return down.contains(node); });
  return 2 * unreached > std::ssize(order) || (2 * unreached == std::ssize(order) && !reaches_all);
}

std::vector<Placement::SlotRange> NodeFacts::SlotRanges(bool reaches_all) const {
  std::vector<Placement::SlotRange> ranges = placement->SlotRanges(holders);
  for (Placement::SlotRange& range : ranges) Arrange(*this, reaches_all, range.order);
  return ranges;
}

Placement::Nodes NodeFacts::OrderOf(std::string_view object) const {
  Placement::Nodes order = placement->OrderOf(
      object, holders.changed() ? holders : placement->InitialMembersOf(ShardId(0)));
  Arrange(*this, /*reaches_all=*/true, order);
  return order;
}

}  // namespace paxosstore::net
