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
#include <optional>
#include <string_view>
#include <vector>

#include "core/runtime/executor.h"
#include "net/server/inbox.h"
#include "net/server/log_limit.h"
#include "net/server/node_facts.h"
#include "net/server/outbox.h"

namespace paxosstore::net {

class LegacyRelay;
class TcpNetwork;
struct ServerCore;

class Relay {
 public:
  // Publishers wait while a healthy peer lags by more bytes than this.
  static constexpr uint64_t kLagBytesMax = 4 << 20;

  // `first` is the core of the first loop, and must outlive the relay.
  explicit Relay(ServerCore* first);
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  // Without this call nothing is relayed. REQUIRES: `network` runs on the first loop, has not been
  // started yet, and outlives the relay.
  void Attach(TcpNetwork* network);
  // Call this when the nodes in the core's NodeFacts have changed.
  void FollowNodes();

  // Never blocks and never refuses. The caller must throttle the publisher while IsCongested.
  void Send(std::string_view channel, std::string_view message);
  bool IsCongested() const;
  // Runs `go_on`, possibly inside the call, once no healthy peer lags by more than `bytes`.
  void AwaitLag(uint64_t bytes, Work go_on);
  // Whether the backlog of every connected peer has arrived. A starting node waits for this, so
  // that its first subscribers see neither old messages nor a gap that does not affect them. It is
  // never true while a connected peer runs an older version, which needs up to a second to
  // reconnect.
  bool IsCaughtUp() const;

 private:
  struct Peer {
    // If this is nullopt, the peer is removed as soon as it is disconnected.
    std::optional<NodeFacts::Peer> facts;
    Inbox inbox;
    RelayAck delivered;
    std::shared_ptr<LegacyRelay> legacy;  // set only while the peer runs an older version
  };
  struct Waiter {
    uint64_t lag_bytes;
    Work go_on;
  };

  void OnConnected(NodeId node, uint16_t protocol);
  void OnSegment(NodeId node, const RelaySegment& segment);
  void OnAck(NodeId node, const RelayAck& ack);
  std::shared_ptr<LegacyRelay> MakeLegacyRelay(NodeId node);
  void ScheduleFlush();
  void Flush();
  void SendSegments(NodeId node, Peer& peer);

  ServerCore& core_;
  TcpNetwork* network_ = nullptr;
  Outbox outbox_;
  std::map<NodeId, Peer> peers_;
  std::vector<Waiter> waiters_;
  TimerId timer_;
  bool flush_is_due_ = false;  // `timer_` has no delay
  LogLimit legacy_losses_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_RELAY_H_
