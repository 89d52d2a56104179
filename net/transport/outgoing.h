// The connection to one other node. It connects, identifies this shard, sends messages, and
// reconnects when the connection is lost.
//
//   waiting --timer--> dialling --connected--> greeting --its hello--> up
//      ^-------------------+-----------------------+-----------------+   on any failure
//
// Nodes with a secret authenticate each other between greeting and up (cluster_secret.h).
//
// While the connection is not up, messages are dropped. The protocol sends them again if they still
// matter, and old messages should not arrive late. The delay before a new attempt doubles from
// `redial_min` to `redial_max`, with jitter. It ends early when the other node connects to this
// one.
//
// A node that has moved to a machine whose address nobody has configured dials the others and
// announces its new address. That address is tried too, even if a third node has forwarded it.
//
// Each attempt looks up the name of the host again. It does not wait for the result if an address
// is already known, because name servers may be down while the cluster is not.
#ifndef PAXOSSTORE_NET_TRANSPORT_OUTGOING_H_
#define PAXOSSTORE_NET_TRANSPORT_OUTGOING_H_

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "net/transport/handshake.h"
#include "net/transport/link.h"
#include "net/transport/whereabouts.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

struct PeerAddress {
  NodeId node;
  std::string host;
  uint16_t port = 0;
  // Whether the node holds none of the shard's objects and only forwards requests.
  bool guest = false;
};

struct OutgoingOptions {
  Duration redial_min = Milliseconds(10);
  Duration redial_max = Seconds(1);
  // The time limit of one connection attempt, from the start of connecting to the other node's
  // hello.
  Duration attempt_timeout = Seconds(2);
  size_t queue_bytes_max = size_t{64} << 20;
};

class Outgoing : public Link::Owner {
 public:
  struct Context {
    System* system;
    EventLoop* loop;
    Random* random;
    TransportStats* stats;
    spdlog::logger* log;
    std::atomic<uint32_t>* peers_up;
    // Called when the node was reached at the address that it announces. That may be a new address
    // or the previous one.
    std::function<void(NodeId node, const Place& place)> moved = {};
    // Called when a connection that was up is lost.
    std::function<void(NodeId node)> broken = {};
    // Detects two processes that use one node id. Returns the reason to refuse the sender of
    // `hello` if that node already has an incoming connection from another address; otherwise
    // returns an empty string.
    std::function<std::string(const Hello& hello)> twin_fault = {};
    // Called when a new connection is up. `protocol` is the newest wire protocol version that
    // `node` supports.
    std::function<void(NodeId node, uint16_t protocol)> connected = {};
  };
  Outgoing(Context context, const Identity& me, PeerAddress peer, OutgoingOptions options);

  void Start() { Dial(); }
  // Closes the connection for good. No callback runs after this call.
  void Stop();
  void Send(const Message& message);
  // Returns the link, for sending anything other than a Message. REQUIRES: up().
  Link& link() { return *link_; }
  void Tick(int silent_ticks_max);
  // Reports that the peer has connected to this node with `hello`. The peer is therefore alive, so
  // a pending reconnection starts at once.
  void Nudge(const Hello& hello);
  // Reports the address at which a third node is connected to the peer. If the address is new, a
  // pending reconnection starts at once.
  void Nudge(const Sighting& sighting);
  // Replaces Context::peers_up, the counter of established connections in which this connection is
  // counted while it is up.
  void CountIn(std::atomic<uint32_t>* peers_up);

  NodeId node() const { return node_; }
  bool up() const { return state_ == State::kUp; }
  // Returns the newest data format that the peer can read, or 0 while the connection is not up.
  uint32_t reads_upto() const { return up() ? greetings_.listener.reads_upto : 0; }
  // Returns the address that the other node has announced. REQUIRES: up().
  const Place& place() const { return greetings_.listener.place; }
  // Returns the number of queued bytes that the socket has not accepted yet; 0 while disconnected.
  uint64_t underway() const { return up() ? link_->queued() : 0; }

 private:
  enum class State : uint8_t { kWaiting, kDialling, kGreeting, kProving, kUp, kStopped };

  uint16_t port() const { return static_cast<uint16_t>(places_.now().peer_port); }
  void Dial();
  void DialSoon();
  // Tries the addresses in `untried` in order, until one accepts. REQUIRES: there is at least one.
  void Connect(std::vector<Endpoint> untried);
  void LookUp();
  void Greet(std::unique_ptr<Stream> stream);
  void OnPacket(Link& link, DecodedPacket& packet) override;
  void OnClosed(Link& link, std::string_view reason) override;
  void ComeUp();
  // Ends the current connection or connection attempt, and schedules a new attempt.
  void GiveUp(std::string_view reason);
  Duration NextWait();

  Context context_;
  Identity me_;
  const NodeId node_;
  Whereabouts places_;
  OutgoingOptions options_;
  State state_ = State::kWaiting;
  // Whether the next connection is made without TLS, because the peer has answered in plaintext.
  bool falls_back_ = false;
  Duration wait_;
  // The reasons for failed attempts that were logged since the node was last up.
  std::set<std::string> reasons_logged_;
  // The first handshake message (hello) from each end of the current connection.
  Greetings greetings_;
  TimerId timer_;
  // The look-up of the peer's host name; null if none is running. It may outlast an attempt.
  std::unique_ptr<Pending> lookup_;
  // The IP addresses to which the peer's host name last resolved.
  std::vector<Endpoint> addresses_;
  // The Connect of the current attempt; null if none is outstanding.
  std::unique_ptr<Pending> dialling_;
  std::shared_ptr<Link> link_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_OUTGOING_H_
