// The receiving side of a shard's transport. It accepts connections of the other nodes, checks
// their identity, and passes on their messages. It sends only hellos and heartbeats back.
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
#include "core/runtime/executor.h"
#include "net/transport/fault_log.h"
#include "net/transport/handshake.h"
#include "net/transport/link.h"
#include "net/transport/socket.h"
#include "net/transport/twins.h"

namespace spdlog {
class logger;
}

namespace paxosstore::net {

class Incoming : public Link::Owner {
 public:
  using OnContent = absl::AnyInvocable<void(NodeId from, DecodedPacket& packet)>;
  using OnHello = absl::AnyInvocable<void(const Hello& hello)>;

  Incoming(boost::asio::io_context* context, Executor* executor, TransportStats* stats,
           spdlog::logger* log);
  ~Incoming() override;

  // Binds and listens. Connections wait until Start. Port 0 selects a free port.
  [[nodiscard]] absl::Status Listen(const std::string& host, uint16_t port);
  uint16_t port() const { return port_; }

  // `on_hello`: a node has identified itself, so it is alive. `on_content`: what it sends after
  // that. Both run on the loop.
  void Start(const Identity& me, std::vector<NodeId> peers, OnContent on_content, OnHello on_hello);
  void Tick(int silent_ticks_max);
  // Whether there is a connection from this node.
  bool Has(NodeId node) const;
  // Not empty if the node of this hello is connected from another place.
  std::string ElsewhereFault(const Hello& hello);
  // A third node is connected to a process at this place. That may be a twin.
  void Compare(const Sighting& sighting);
  const Twins& twins() const { return twins_; }

 private:
  struct Connection {
    std::shared_ptr<Link> link;
    NodeId peer;  // 0: the handshake is not done yet
    int ticks_without_hello = 0;
    std::optional<Greetings> challenged = {};  // its proof is to come
    Place place = {};                          // of the peer, as its hello says
  };

  void Accept();
  void OnAccept(Socket socket);
  void OnPacket(Link& link, DecodedPacket& packet) override;
  void OnClosed(Link& link, std::string_view reason) override;
  void Shake(Connection& connection, const Hello& hello);
  void Welcome(Connection& connection, Hello hello);
  std::string TwinFault(const Hello& hello);
  void Refuse(Connection& connection, const std::string& fault, const std::string& answer);
  Connection* Find(const Link& link);
  void Remove(const Link& link);

  Executor* executor_;
  TransportStats* stats_;
  spdlog::logger* log_;
  Listener acceptor_;
  uint16_t port_ = 0;
  Identity me_;
  std::vector<NodeId> peers_;
  OnContent on_content_;
  OnHello on_hello_;
  std::vector<Connection> connections_;
  Twins twins_;
  FaultLog faults_;
  TimerId retry_timer_;
  TimerId quiet_timer_;  // since the last warning of that kind
  // Completion handlers that run after this object is destroyed check this.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_INCOMING_H_
