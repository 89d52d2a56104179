// The connection to one other node. It connects, identifies this shard, sends messages, and
// reconnects when the connection is lost.
//
//   waiting --timer--> dialling --connected--> greeting --its hello--> up
//      ^-------------------+-----------------------+-----------------+   on any failure
//
// Nodes with a secret prove it between greeting and up (cluster_secret.h).
//
// While it is not up, messages are dropped. The protocol sends them again if they still matter, and
// old messages should not arrive late. The wait before a new attempt doubles from `redial_min` to
// `redial_max`, with jitter. It ends early when the other node connects to this one.
//
// A node that has moved to another machine, whose address nobody has configured, dials the others
// and tells its new one. That one is tried too, also if a third node passes it on.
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

#include "core/runtime/executor.h"
#include "core/runtime/random.h"
#include "net/transport/handshake.h"
#include "net/transport/link.h"
#include "net/transport/name_lookup.h"
#include "net/transport/socket.h"
#include "net/transport/whereabouts.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

struct PeerAddress {
  NodeId node;
  std::string host;
  uint16_t port = 0;
  // It holds none of the shard's objects, and only passes requests on.
  bool guest = false;
};

struct OutgoingOptions {
  Duration redial_min = Milliseconds(10);
  Duration redial_max = Seconds(1);
  Duration attempt_timeout = Seconds(2);  // from connecting to the other node's hello
  size_t queue_bytes_max = size_t{64} << 20;
  LookUpFn look_up = SystemLookUp;
};

class Outgoing : public std::enable_shared_from_this<Outgoing>, public Link::Owner {
 public:
  struct Context {
    boost::asio::io_context* io;
    Executor* executor;
    Random* random;
    TransportStats* stats;
    spdlog::logger* log;
    std::atomic<uint32_t>* peers_up;
    // The node was reached where it says it is. That may be a new place, or the old one again.
    std::function<void(NodeId node, const Place& place)> moved = {};
    // The connection was up, and is not any more.
    std::function<void(NodeId node)> broken = {};
    // Not empty if the process that answered is not the one that this node listens to.
    std::function<std::string(const Hello& hello)> twin_fault = {};
    // A new connection is up. `protocol` is the newest version that the node knows.
    std::function<void(NodeId node, uint16_t protocol)> connected = {};
  };
  Outgoing(Context context, const Identity& me, PeerAddress peer, OutgoingOptions options);

  void Start() { Dial(); }
  // Nothing happens after this call.
  void Stop();
  void Send(const Message& message);
  // For sending what is no Message. REQUIRES: up().
  Link& link() { return *link_; }
  void Tick(int silent_ticks_max);
  // The other node has connected to this one, so it is alive: connect now.
  void Nudge(const Hello& hello);
  // A third node is connected to it.
  void Nudge(const Sighting& sighting);
  // Replaces Context::peers_up.
  void CountIn(std::atomic<uint32_t>* peers_up);

  NodeId node() const { return node_; }
  bool up() const { return state_ == State::kUp; }
  // The newest data format that the other node reads; 0 while it is not up.
  uint32_t reads_upto() const { return up() ? greetings_.listener.reads_upto : 0; }
  // Where it says that it is. REQUIRES: up().
  const Place& place() const { return greetings_.listener.place; }
  uint64_t underway() const { return up() ? link_->queued() : 0; }

 private:
  enum class State : uint8_t { kWaiting, kDialling, kGreeting, kProving, kUp, kStopped };

  uint16_t port() const { return static_cast<uint16_t>(places_.now().peer_port); }
  void Dial();
  void DialSoon();
  void Connect();
  void LookUp();
  void Greet(Socket socket);
  void OnPacket(Link& link, DecodedPacket& packet) override;
  void OnClosed(Link& link, std::string_view reason) override;
  void ComeUp();
  // Ends the attempt or the connection. Connects again later.
  void GiveUp(std::string_view reason);
  Duration NextWait();

  Context context_;
  Identity me_;
  const NodeId node_;
  Whereabouts places_;
  OutgoingOptions options_;
  State state_ = State::kWaiting;
  uint64_t attempt_ = 0;  // completions of earlier attempts are ignored
  Duration wait_;
  std::set<std::string> reasons_logged_;  // logged reasons for failed attempts, since the node was
                                          // last up
  Greetings greetings_;                   // of the current connection
  TimerId timer_;
  NameLookup lookup_;
  Endpoints addresses_;  // the last known addresses
  // Shared with the completion of the current attempt.
  std::shared_ptr<Socket> dialling_;
  std::shared_ptr<Link> link_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_OUTGOING_H_
