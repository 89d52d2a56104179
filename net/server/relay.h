// Relays pub/sub messages between the nodes, over the peer connections of shard 0.
//
// Messages that clients publish at this node go through an Outbox to every other node. Messages
// from other nodes go through an Inbox to the subscribers on all loops, and are then acknowledged.
// If messages of a peer are missing, all subscribers of this node are disconnected before they
// receive a later one.
//
// Use it only on the first loop of the server.
#ifndef PAXOSSTORE_NET_SERVER_RELAY_H_
#define PAXOSSTORE_NET_SERVER_RELAY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "core/base/threshold.h"
#include "core/runtime/runtime.h"
#include "net/server/inbox.h"
#include "net/server/outbox.h"

namespace paxosstore::net {

class CountSync;
class StopCheck;
class TcpNetwork;
struct ServerCore;

class Relay {
 public:
  // Publishers are throttled while a responsive peer has more unacknowledged bytes than this.
  static constexpr auto kLagBytesMax = THRESHOLD(kRelayLagBytes, uint64_t{4} << 20);

  // Creates the pub/sub relay. `first` is the state of the server's first event loop, and must
  // outlive the relay.
  explicit Relay(ServerCore* first);
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  // Makes the relay exchange messages over `network`; without this call nothing is relayed.
  // REQUIRES: `network` runs on the first loop, has not been started yet, and outlives the relay.
  void Attach(TcpNetwork* network);
  // Updates the relay's peers from ServerCore::node. Call this when the cluster's nodes have
  // changed.
  void FollowNodes();

  // Queues a published message for all other nodes. Never blocks and never refuses, so the caller
  // must throttle the publisher while IsCongested returns true.
  void Send(SubscriptionKind kind, std::string_view channel, std::string_view message);
  bool IsCongested() const;
  // Runs `go_on`, possibly inside the call, once no responsive peer has more than `bytes` of
  // unacknowledged pub/sub data.
  void AwaitLag(uint64_t bytes, Work go_on);
  // Returns whether the pub/sub messages that the connected peers had queued for this node have all
  // arrived. A starting node waits for this, so that its first subscribers get no old messages and
  // are not disconnected for an earlier loss. The subscriber counts of these peers must have
  // arrived too.
  bool IsCaughtUp() const;
  // Returns the part of the relay that exchanges subscriber counts. Any loop may call this.
  CountSync& counts() { return *counts_; }
  // Returns the part that answers /stopz, which shares the relay's connections.
  StopCheck& stop_check() { return *stop_check_; }

 private:
  struct Peer {
    // Whether ServerCore::node lists the peer. If not, it is removed once it is disconnected.
    bool is_listed = false;
    Inbox inbox;
    RelayAck delivered;
  };
  struct Waiter {
    uint64_t lag_bytes;
    Work go_on;
  };

  void OnConnected(NodeId node, uint16_t protocol);
  void OnSegment(NodeId node, const RelaySegment& segment);
  void OnAck(NodeId node, const RelayAck& ack);
  void ScheduleFlush();
  void Flush();
  void SendSegments(NodeId node);

  ServerCore& core_;
  TcpNetwork* network_ = nullptr;
  Outbox outbox_;
  const std::unique_ptr<CountSync> counts_;
  const std::unique_ptr<StopCheck> stop_check_;
  std::map<NodeId, Peer> peers_;
  std::vector<Waiter> waiters_;
  TimerId timer_;
  // Whether `timer_` is set to run Flush without delay.
  bool flush_is_due_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_RELAY_H_
