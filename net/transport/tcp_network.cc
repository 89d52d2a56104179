#include "net/transport/tcp_network.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <typeinfo>
#include <utility>

#include "core/base/check.h"
#include "core/messages/message.h"

namespace paxosstore::net {
namespace {

// Sends the addresses of all connected peers to one random peer. A new machine dials only the nodes
// that it knows, so the others have to learn its address from those. With one recipient at a time,
// each node receives about one list per heartbeat, whatever the size of the cluster.
void SendSightings(const std::vector<std::unique_ptr<Outgoing>>& peers, Random& random) {
  std::vector<Outgoing*> up;
  std::vector<Sighting> sightings;
  for (const auto& peer : peers) {
    if (!peer->up()) continue;
    up.push_back(peer.get());
    sightings.push_back({peer->node(), peer->place().host, peer->place().peer_port});
  }
  if (up.size() >= 2) up[random.Below(Draw::kBackoff, up.size())]->link().SendSightings(sightings);
}

}  // namespace

TcpNetwork::TcpNetwork(System* system, EventLoop* loop, Random* random,
                       std::shared_ptr<spdlog::logger> log, TcpNetworkOptions options)
    : system_(system),
      loop_(loop),
      random_(random),
      log_(std::move(log)),
      options_(options),
      incoming_(system, loop, &stats_, log_.get()) {}

TcpNetwork::~TcpNetwork() {
  loop_->Cancel(tick_);
  for (const auto& peer : outgoing_) peer->Stop();
}

absl::Status TcpNetwork::Listen(const std::string& host, uint16_t port) {
  return incoming_.Listen(host, port);
}

void TcpNetwork::Start(const Identity& me, const std::vector<PeerAddress>& peers) {
  CHECK(outgoing_.empty());
  known_.me = me;
  std::vector<NodeId> expected;
  for (const PeerAddress& peer : peers) expected.push_back(peer.node);
  incoming_.Start(
      me, std::move(expected),
      [this](NodeId from, DecodedPacket& packet) { OnContent(from, packet); },
      [this](const Hello& hello) { OnHello(hello); });
  SetPeers(peers);
  ScheduleTick();
}

void TcpNetwork::SetPeers(const std::vector<PeerAddress>& peers) {
  known_.peers = peers;
  for (const PeerAddress& peer : peers) {
    if (peer.port != 0 && Find(peer.node) == nullptr) Dial(peer);
  }
  for (const auto& peer : outgoing_) peer->CountIn(CounterOf(peer->node()));
}

std::vector<NodeId> TcpNetwork::Reachable() const {
  std::vector<NodeId> nodes;
  for (const auto& peer : outgoing_) {
    if (peer->up()) nodes.push_back(peer->node());
  }
  return nodes;
}

std::atomic<uint32_t>* TcpNetwork::CounterOf(NodeId node) {
  const auto peer = std::ranges::find(known_.peers, node, &PeerAddress::node);
  return peer == known_.peers.end() || peer->guest ? &guests_up_ : &peers_up_;
}

void TcpNetwork::Dial(const PeerAddress& peer) {
  CHECK_NE(peer.node, known_.me.self);
  const auto broken = [this](NodeId node) {
    if (on_.broken) on_.broken(node);
    if (on_.relay.disconnected) on_.relay.disconnected(node);
  };
  auto* const up = CounterOf(peer.node);
  Outgoing::Context context{system_, loop_, random_, &stats_, log_.get(), up, moved_, broken};
  context.twin_fault = [this](const Hello& hello) { return incoming_.ElsewhereFault(hello); };
  context.connected = [this](NodeId node, uint16_t protocol) {
    if (on_.relay.connected) on_.relay.connected(node, protocol);
  };
  outgoing_.push_back(std::make_unique<Outgoing>(context, known_.me, peer, options_.outgoing));
  outgoing_.back()->Start();
}

void TcpNetwork::OnHello(const Hello& hello) {
  if (Outgoing* peer = Find(hello.node)) return peer->Nudge(hello);
  Dial({hello.node, hello.place.host, static_cast<uint16_t>(hello.place.peer_port)});
  if (moved_) moved_(hello.node, hello.place);
}

// There are few peers, so a linear scan is faster than a map.
Outgoing* TcpNetwork::Find(NodeId node) const {
  for (const auto& peer : outgoing_) {
    if (peer->node() == node) return peer.get();
  }
  return nullptr;
}

void TcpNetwork::Send(NodeId to, Frame frame) {
  Outgoing* peer = Find(to);
  if (peer == nullptr) {
    ++stats_.dropped_unconnected;
    return;
  }
  const Payload& payload = *frame;
  CHECK(typeid(payload) == typeid(Message));
  peer->Send(static_cast<const Message&>(payload));
}

void TcpNetwork::SendRelay(NodeId to, const RelayMessage& message) {
  if (Connected(to)) Find(to)->link().SendRelay(message);
}

bool TcpNetwork::Connected(NodeId to) const {
  const Outgoing* peer = Find(to);
  return peer != nullptr && peer->up();
}

uint64_t TcpNetwork::Underway(NodeId to) const {
  const Outgoing* peer = Find(to);
  return peer == nullptr ? 0 : peer->underway();
}

std::vector<std::pair<NodeId, uint32_t>> TcpNetwork::DataFormats() const {
  std::vector<std::pair<NodeId, uint32_t>> formats;
  for (const PeerAddress& known : known_.peers) {
    const Outgoing* peer = Find(known.node);
    formats.emplace_back(known.node, peer == nullptr ? 0 : peer->reads_upto());
  }
  return formats;
}

void TcpNetwork::OnContent(NodeId from, DecodedPacket& packet) {
  for (const Sighting& sighting : packet.sightings) {
    incoming_.Compare(sighting);
    // The address that a node announces itself takes precedence over a sighting.
    Outgoing* const peer = Find(sighting.node);
    if (peer != nullptr && !incoming_.Has(sighting.node)) peer->Nudge(sighting);
  }
  if (packet.relay.has_value() && on_.relay.received) on_.relay.received(from, *packet.relay);
  if (!handler_) return;
  for (std::shared_ptr<const Message>& message : packet.messages)
    handler_(from, std::move(message));
}

void TcpNetwork::ScheduleTick() {
  tick_ = loop_->After(options_.heartbeat_every, [this] {
    for (const auto& peer : outgoing_) peer->Tick(options_.silent_heartbeats_max);
    incoming_.Tick(options_.silent_heartbeats_max);
    std::erase_if(outgoing_, [this](const auto& peer) {
      const bool is_visitor =
          std::ranges::count(known_.peers, peer->node(), &PeerAddress::node) == 0;
      const bool gone = is_visitor && !incoming_.Has(peer->node());
      if (gone) peer->Stop();
      if (gone && on_.relay.disconnected) on_.relay.disconnected(peer->node());
      return gone;
    });
    SendSightings(outgoing_, *random_);
    ScheduleTick();
  });
}

}  // namespace paxosstore::net
