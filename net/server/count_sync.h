// Gives every node a copy of the subscriber counts of all nodes that it is connected to.
//
// PUBLISH and PUBSUB count from these copies, so they never wait for another node. SUBSCRIBE and
// UNSUBSCRIBE wait instead, for a bounded time, until the peers have updated their copies.
// docs/OPERATIONS.md states what clients can rely on.
//
// Two nodes have one connection in each direction, and a message is lost only if its connection
// breaks. A node whose connection comes up therefore sends a new copy, because updates may have
// been lost. It also asks for a new copy, because it dropped the old one with the connection.
#ifndef PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_
#define PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "net/server/core.h"
#include "net/server/count_feed.h"
#include "net/server/remote_counts.h"

namespace paxosstore::net {

class CountSync {
 public:
  using SendFn = std::function<void(NodeId to, const RelayMessage& message)>;

  // `first` is the state of the server's first event loop, and must outlive this object.
  CountSync(ServerCore* first, SendFn send);
  ~CountSync();
  CountSync(const CountSync&) = delete;
  CountSync& operator=(const CountSync&) = delete;

  // --- Any loop may call these three methods.

  // Tells the peers that each of `names` has gained (`delta` is 1) or lost (-1) a subscriber on the
  // calling loop, whose state is `here`. Unless `done` is null, it runs on that loop when the
  // healthy peers know this, after CountFeed::kWaitMax at the latest, and never inside the call.
  void Announce(ServerCore& here, SubscriptionKind kind, std::vector<std::string> names, int delta,
                Work done);
  // Returns the total size of the subscriptions of this node's clients, by CountFeed::SizeOf.
  uint64_t local_bytes() const { return local_bytes_; }
  Locked<RemoteCounts>& remote() { return remote_; }

  // --- The relay calls these methods on the first loop.

  // REQUIRES: `node` speaks kProtocolOfCounts.
  void OnConnected(NodeId node);
  void OnDisconnected(NodeId node);
  void OnUpdate(NodeId node, const CountUpdate& update);
  void OnAck(NodeId node, const CountAck& ack);

 private:
  void ScheduleFlush();
  void Flush();

  ServerCore& core_;
  const SendFn send_;
  CountFeed feed_;
  Locked<RemoteCounts> remote_;
  std::atomic<uint64_t> local_bytes_ = 0;
  TimerId timer_;
  // Whether `timer_` is set to run Flush without delay.
  bool flush_is_due_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_
