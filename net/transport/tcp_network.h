// The Network (paxsim/runtime/network.h) of one shard of a node, over TCP connections.
//
// Shard s of a node listens on the node's peer port + s. Each pair of nodes has two connections,
// one for each direction; the sender connects. A message is dropped if there is no connection, if
// the queue of the other node is full, or if the connection breaks. It is never delivered twice or
// damaged: invalid bytes end only their connection.
//
// Everything happens on one event loop. Create and destroy the network there, or while the
// loop is not running. Only peers_up() may be called from any thread.
#ifndef PAXOSSTORE_NET_TRANSPORT_TCP_NETWORK_H_
#define PAXOSSTORE_NET_TRANSPORT_TCP_NETWORK_H_

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "net/transport/handshake.h"
#include "net/transport/incoming.h"
#include "net/transport/outgoing.h"
#include "net/transport/stats.h"

namespace paxosstore::net {

struct TcpNetworkOptions {
  OutgoingOptions outgoing;
  Duration heartbeat_every = Milliseconds(500);
  // A connection is closed after this many heartbeat intervals in which nothing was received.
  int silent_heartbeats_max = 6;
};

class TcpNetwork : public Network {
 public:
  // Creates a network that runs on `loop`. All pointers must outlive the network.
  TcpNetwork(System* system, EventLoop* loop, Random* random, std::shared_ptr<spdlog::logger> log,
             TcpNetworkOptions options);
  ~TcpNetwork() override;

  // Binds the port for other nodes; port 0 selects a free one. Call this first, so that a port that
  // is in use is reported early.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  uint16_t port() const { return incoming_.port(); }
  // A callback that receives a node's address whenever the node connects, even if the address has
  // not changed.
  using MovedFn = std::function<void(NodeId node, const Place& place)>;
  // Sets the callback that receives the addresses of connecting nodes. Call this before Start.
  void OnMoved(MovedFn moved) { moved_ = std::move(moved); }
  // Starts accepting connections and connecting to `peers`. Call this once, after Listen.
  void Start(const Identity& me, const std::vector<PeerAddress>& peers);
  // Replaces the set of peers. A peer without a port is not dialled until it has connected to this
  // node. Any other node that connects is a visitor: it is answered, and forgotten when it
  // disconnects. A visitor may be about to be added, or may not know yet that it was removed.
  // REQUIRES: Identity::members_change.
  void SetPeers(const std::vector<PeerAddress>& peers);
  // Returns all nodes to which a connection is up, including those that are not members of the
  // shard.
  std::vector<NodeId> Reachable() const;

  // Sends `frame` to the node `to`, or drops it if there is no connection or the queue is full.
  // REQUIRES: `frame` holds a Message (core/messages/message.h).
  void Send(NodeId to, Frame frame) override;
  bool Connected(NodeId to) const override;
  uint64_t Underway(NodeId to) const override;
  void SetHandler(Handler handler) override { handler_ = std::move(handler); }
  void SetBreakHandler(BreakHandler handler) override { on_.broken = std::move(handler); }

  // The callbacks of the pub/sub relay, which shares the connections between nodes. On one
  // connection, relay messages arrive in order and without loss. SendRelay drops a message only if
  // the node is not connected.
  struct RelayHandlers {
    // Called when a new connection to `node` is up. `protocol` is the newest wire protocol version
    // that `node` supports.
    std::function<void(NodeId node, uint16_t protocol)> connected;
    std::function<void(NodeId from, const RelayMessage& message)> received;
    // Called when the connection to `node` has ended.
    std::function<void(NodeId node)> disconnected;
  };
  void SetRelayHandlers(RelayHandlers handlers) { on_.relay = std::move(handlers); }
  void SendRelay(NodeId to, const RelayMessage& message);

  // Returns the number of other members of the shard to which a connection is up. Any thread may
  // call this.
  uint32_t peers_up() const { return peers_up_.load(std::memory_order_relaxed); }
  const TransportStats& stats() const { return stats_; }
  // Returns the newest data format that each peer has announced it reads; 0 if it is not connected.
  std::vector<std::pair<NodeId, uint32_t>> DataFormats() const;
  // Returns the nodes whose id a second process has used within the last `silent_heartbeats_max`
  // heartbeat intervals, with the addresses of both processes.
  const std::map<NodeId, Twins::Pair>& twins() const { return incoming_.twins().seen(); }

 private:
  Outgoing* Find(NodeId node) const;
  std::atomic<uint32_t>* CounterOf(NodeId node);
  void Dial(const PeerAddress& peer);
  void OnHello(const Hello& hello);
  void OnContent(NodeId from, DecodedPacket& packet);
  void ScheduleTick();

  System* system_;
  EventLoop* loop_;
  Random* random_;
  std::shared_ptr<spdlog::logger> log_;
  TcpNetworkOptions options_;
  TransportStats stats_;
  std::atomic<uint32_t> peers_up_ = 0;
  std::atomic<uint32_t> guests_up_ = 0;
  Handler handler_;
  MovedFn moved_;
  struct {
    BreakHandler broken;
    RelayHandlers relay;
  } on_;
  struct {
    Identity me;
    std::vector<PeerAddress> peers;
  } known_;
  Incoming incoming_;
  std::vector<std::unique_ptr<Outgoing>> outgoing_;
  TimerId tick_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_TCP_NETWORK_H_
