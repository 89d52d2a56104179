// The receiving side of a shard's transport. It accepts connections from the other nodes, checks
// their identity, and delivers their messages. It sends only hellos and heartbeats back.
#ifndef PAXOSSTORE_NET_TRANSPORT_INCOMING_H_
#define PAXOSSTORE_NET_TRANSPORT_INCOMING_H_

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/base/ids.h"
#include "core/runtime/system.h"
#include "net/transport/fault_log.h"
#include "net/transport/handshake.h"
#include "net/transport/link.h"
#include "net/transport/twins.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

class Incoming : public Link::Owner {
 public:
  using OnContent = absl::AnyInvocable<void(NodeId from, DecodedPacket& packet)>;
  using OnHello = absl::AnyInvocable<void(const Hello& hello)>;

  Incoming(System* system, EventLoop* loop, TransportStats* stats, spdlog::logger* log);
  ~Incoming() override;

  // Binds and listens. Connections wait until Start. Port 0 selects a free port.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  // Returns the port, or 0 before Listen has succeeded.
  uint16_t port() const { return listener_ == nullptr ? 0 : listener_->port(); }

  // Starts to accept connections. `on_hello` is called when a node has identified itself, which
  // shows that it is alive. `on_content` gets the packets that it sends afterwards. Both run on the
  // loop. REQUIRES: Listen has succeeded.
  void Start(const Identity& me, std::vector<NodeId> peers, OnContent on_content, OnHello on_hello);
  // Sends heartbeats, and closes the connections that have been silent for `silent_ticks_max`
  // calls. Call this at every heartbeat interval.
  void Tick(int silent_ticks_max);
  // Returns whether there is a connection from `node`.
  bool Has(NodeId node) const;
  // Detects two processes that use one node id. If the node that sent `hello` is already connected
  // from another address, records the conflict and returns the reason to refuse the sender.
  // Otherwise returns an empty string.
  std::string ElsewhereFault(const Hello& hello);
  // Handles a third node's report of a node's address. If that node is connected here from a
  // different address, records that two processes use its id.
  void Compare(const Sighting& sighting);
  const Twins& twins() const { return twins_; }

 private:
  struct Connection {
    std::shared_ptr<Link> link;
    // The node at the other end; 0 until the handshake is done.
    NodeId peer;
    int ticks_without_hello = 0;
    // The first hellos of both ends; set once the peer has been asked to prove that it knows the
    // secret.
    std::optional<Greetings> challenged = {};
    Place place = {};  // the peer's address, according to its hello
  };

  void Accept();
  void OnAccept(std::unique_ptr<Stream> stream);
  void OnPacket(Link& link, DecodedPacket& packet) override;
  void OnClosed(Link& link, std::string_view reason) override;
  void Shake(Connection& connection, const Hello& hello);
  void Welcome(Connection& connection, Hello hello);
  std::string TwinFault(const Hello& hello);
  void NoteTwin(NodeId node, const Place& connected, const Place& other);
  void Refuse(Connection& connection, const std::string& fault, const std::string& answer);
  Connection* Find(const Link& link);
  void Remove(const Link& link);

  System* system_;
  EventLoop* loop_;
  TransportStats* stats_;
  spdlog::logger* log_;
  std::unique_ptr<Listener> listener_;
  Identity me_;
  std::vector<NodeId> peers_;
  OnContent on_content_;
  OnHello on_hello_;
  std::vector<Connection> connections_;
  Twins twins_;
  FaultLog faults_;
  TimerId retry_timer_;
  TimerId quiet_timer_;  // suppresses repeated warnings about failed accepts
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_INCOMING_H_
