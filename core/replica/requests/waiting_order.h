// Puts the blocked requests (waiters) of all nodes into one order, so that an element goes to the
// waiter that has blocked first. Otherwise the node that receives a push would nearly always win
// the element, because it learns of the push before the others do.
//
// Each node announces its waiters to the replicas of their object. A node without a replica also
// subscribes at one replica, which passes the announcements of the other nodes on to it. Waiters
// are ordered by the version of the object at which they blocked, so no clocks are compared.
//
// The order is only advice: the log alone decides who gets an element. An announcement that is lost
// or out of date costs fairness, or delays one pop by Context::yield_max.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_ORDER_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_ORDER_H_

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/cluster/route.h"
#include "core/messages/message.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class WaitingOrder {
 public:
  // All pointers must outlive this object.
  struct Context {
    const Route* route;
    Clock* clock;
    Network* network;
    // The longest time for which an element is left to a waiter at another node.
    Duration yield_max;
  };
  using Waiters = std::vector<WaiterNotice::Waiter>;
  struct Remote {
    NodeId node;
    WaiterNotice::Waiter waiter;
    friend bool operator==(const Remote&, const Remote&) = default;
  };

  explicit WaitingOrder(Context context) : context_(context) {}

  // Replaces this node's waiters for `object`, and sends them to the replicas if they have changed
  // or were last sent long ago. While there are any, `on_notice` runs after each received notice
  // about the object.
  void Announce(const std::string& object, Waiters waiters, std::function<void()> on_notice);
  void Receive(NodeId from, const WaiterNotice& notice);
  // Disregards the waiters of `node` until that node announces them again.
  void Forget(const std::string& object, NodeId node);

  // Returns the waiters at other reachable nodes, in the order in which they are to be served.
  std::vector<Remote> Others(const std::string& object) const;
  // Returns whether `remote` is served before a waiter of this node that blocked at `since`.
  bool Precedes(const Remote& remote, EntryId since) const;
  Duration yield_max() const { return context_.yield_max; }

 private:
  struct Announced {
    Waiters waiters;
    NodeId sender;  // the waiters' own node, or the replica that has passed its notice on
    bool subscribes = false;
  };
  struct OfObject {
    // The nodes that have waiters, including this one.
    std::map<NodeId, Announced> nodes;
    Instant announced_at;
    std::function<void()> on_notice;
  };

  void Record(NodeId sender, const WaiterNotice& notice);
  void Erase(const std::string& object, NodeId node);
  void Send(NodeId to, WaiterNotice notice);
  void LimitMemory();

  const Context context_;
  std::map<std::string, OfObject> objects_;
  // The number of objects that were left after LimitMemory last removed some.
  size_t kept_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITING_ORDER_H_
