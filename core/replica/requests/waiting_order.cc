#include "core/replica/requests/waiting_order.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/imports.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// Unchanged waiters are announced again after this time, but only when their object is in use. This
// informs the nodes that have restarted or have missed a notice.
constexpr Duration kAnnounceWaitersAgainAfter = Seconds(1);
constexpr auto kObjectsWithRemoteWaitersMax = THRESHOLD(kAwaitedObjects, size_t{4096});

// Waiters that blocked at the same version are ordered by a hash, so that no node is always first.
std::pair<EntryId, uint64_t> RankOfWaiter(NodeId node, EntryId since) {
  return {since, MixSeed(MixSeed(since.value()) + node.value())};
}

}  // namespace

void WaitingOrder::Announce(const std::string& object, Waiters waiters,
                            std::function<void()> on_notice) {
  const Route& route = *context_.route;
  const Instant now = context_.clock->Now();
  const auto known = objects_.find(object);
  if (known == objects_.end() || !known->second.nodes.contains(route.self)) {
    if (waiters.empty()) return;
  } else if (known->second.nodes.at(route.self).waiters == waiters &&
             now - known->second.announced_at < kAnnounceWaitersAgainAfter) {
    return;
  }
  const bool is_replica = route.members.Holds(route.self, object);
  bool needs_subscription = !is_replica;
  for (const NodeId replica : route.OrderOf(object, /*writes=*/false)) {
    if (!context_.network->Connected(replica)) continue;
    Send(replica, {object, route.self, waiters, std::exchange(needs_subscription, false)});
  }
  OfObject& state = objects_[object];
  state.announced_at = now;
  state.on_notice = std::move(on_notice);
  // The subscription ends with the last waiter, so what it has reported would go out of date.
  if (waiters.empty() && !is_replica) state.nodes.clear();
  Record(route.self, {object, route.self, std::move(waiters)});
}

void WaitingOrder::Receive(NodeId from, const WaiterNotice& notice) {
  const Route& route = *context_.route;
  if (notice.node == route.self || PLANTED_BUG(kRemoteWaitersIgnored)) return;
  LimitMemory();
  const auto known = objects_.find(notice.object);
  const bool waits_here = known != objects_.end() && known->second.nodes.contains(route.self);
  if (!waits_here && !route.members.Holds(route.self, notice.object)) return;
  Record(from, notice);
  // The callback is copied, because it may announce waiters and so replace itself.
  if (waits_here) std::function<void()>{known->second.on_notice}();
}

// Stores the notice, passes it on to the subscribers, and sends all other waiters to a new
// subscriber.
void WaitingOrder::Record(NodeId sender, const WaiterNotice& notice) {
  std::map<NodeId, Announced>& nodes = objects_[notice.object].nodes;
  const bool was_subscribed = nodes.contains(sender) && nodes.at(sender).subscribes;
  const bool is_new_subscriber = notice.subscribes && !notice.waiters.empty() && !was_subscribed;
  for (const auto& [node, other] : nodes) {
    // A notice is passed on only once, so it cannot circle while nodes disagree about the replicas.
    if (node == notice.node || sender != notice.node) continue;
    if (other.subscribes) Send(node, {notice.object, notice.node, notice.waiters});
    if (is_new_subscriber && (node == context_.route->self || context_.network->Connected(node)))
      Send(sender, {notice.object, node, other.waiters});
  }
  if (notice.waiters.empty()) return Erase(notice.object, notice.node);
  nodes[notice.node] = {notice.waiters, sender, notice.subscribes};
}

void WaitingOrder::Forget(const std::string& object, NodeId node) {
  const auto known = objects_.find(object);
  if (known == objects_.end() || !known->second.nodes.contains(node)) return;
  // The replica that has passed these waiters on would repeat them with each new subscription.
  const NodeId sender = known->second.nodes.at(node).sender;
  if (sender != node && context_.route->members.Holds(sender, object))
    Send(sender, {object, node, {}});
  Erase(object, node);
}

void WaitingOrder::Erase(const std::string& object, NodeId node) {
  const auto known = objects_.find(object);
  if (known == objects_.end()) return;
  known->second.nodes.erase(node);
  if (known->second.nodes.empty()) objects_.erase(known);
}

std::vector<WaitingOrder::Remote> WaitingOrder::Others(const std::string& object) const {
  std::vector<Remote> others;
  const auto known = objects_.find(object);
  if (known == objects_.end()) return others;
  for (const auto& [node, announced] : known->second.nodes) {
    if (node == context_.route->self || !context_.network->Connected(announced.sender)) continue;
    for (const WaiterNotice::Waiter& waiter : announced.waiters) others.push_back({node, waiter});
  }
  std::ranges::sort(others, {}, [](const Remote& other) {
    return std::pair(RankOfWaiter(other.node, other.waiter.since), other.waiter.number);
  });
  return others;
}

bool WaitingOrder::Precedes(const Remote& remote, EntryId since) const {
  return RankOfWaiter(remote.node, remote.waiter.since) < RankOfWaiter(context_.route->self, since);
}

void WaitingOrder::Send(NodeId to, WaiterNotice notice) {
  context_.network->Send(to, std::make_shared<const Message>(std::move(notice)));
}

// A node that crashes never withdraws its waiters, so their records would accumulate.
void WaitingOrder::LimitMemory() {
  if (!CROSSES(kAwaitedObjects, objects_.size() > 2 * kept_ + kObjectsWithRemoteWaitersMax)) return;
  std::erase_if(objects_, [this](const auto& object) {
    return !object.second.nodes.contains(context_.route->self);
  });
  kept_ = objects_.size();
}

}  // namespace paxosstore
