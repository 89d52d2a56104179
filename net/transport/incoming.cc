#include "net/transport/incoming.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "net/tls/node_tls.h"
#include "net/transport/whereabouts.h"

namespace paxosstore::net {

namespace {

// The limit on unidentified connections, beyond one per peer. A higher number of them suggests
// random probing.
constexpr auto kStrangersMax = THRESHOLD(kStrangers, ptrdiff_t{64});
constexpr Duration kAcceptRetry = Milliseconds(100);
constexpr Duration kWarnEvery = Seconds(60);

std::string TwinsText(NodeId node, const std::string& where) {
  return "another process claims to be node " + ToString(node) + " too" + where +
         ": stop one of them";
}

}  // namespace

Incoming::Incoming(System* system, EventLoop* loop, TransportStats* stats, spdlog::logger* log)
    : system_(system), loop_(loop), stats_(stats), log_(log) {}

Incoming::~Incoming() {
  loop_->Cancel(retry_timer_);
  loop_->Cancel(quiet_timer_);
  for (Connection& connection : connections_) connection.link->Close();
}

absl::Status Incoming::Listen(const std::string& host, uint16_t port) {
  ASSIGN_OR_RETURN(listener_, loop_->streams().Listen(host, port));
  return absl::OkStatus();
}

void Incoming::Start(const Identity& me, std::vector<NodeId> peers, OnContent on_content,
                     OnHello on_hello) {
  CHECK(listener_ != nullptr);
  me_ = me;
  peers_ = std::move(peers);
  on_content_ = std::move(on_content);
  on_hello_ = std::move(on_hello);
  Accept();
}

void Incoming::Accept() {
  listener_->Accept([this](absl::StatusOr<std::unique_ptr<Stream>> stream) {
    if (stream.ok()) {
      OnAccept(*std::move(stream));
      return Accept();
    }
    // The process is most likely out of file descriptors, so retrying at once would spin.
    if (quiet_timer_ == TimerId()) {
      log_->warn("shard {}: cannot accept a peer's connection: {}", me_.shard.value(),
                 std::string(stream.status().message()));
      quiet_timer_ = loop_->After(kWarnEvery, [this] { quiet_timer_ = TimerId(); });
    }
    retry_timer_ = loop_->After(kAcceptRetry, [this] { Accept(); });
  });
}

void Incoming::OnAccept(std::unique_ptr<Stream> stream) {
  // The limit allows for all peers connecting at once after a restart.
  const ptrdiff_t strangers = std::ranges::count(connections_, NodeId(), &Connection::peer);
  if (CROSSES(kStrangers, strangers >= kStrangersMax + std::ssize(peers_))) {
    // Evict an unidentified connection, or idle connections could lock all nodes out. Choose the
    // oldest of those that have made the least progress in the handshake.
    const auto stranger = std::ranges::min_element(connections_, {}, [](const Connection& each) {
      return std::pair(each.peer != NodeId(), each.challenged.has_value());
    });
    Refuse(*stranger, "it did not identify itself", "timed out waiting for the hello message");
  }
  auto link = me_.tls == nullptr
                  ? std::make_shared<Link>(std::move(stream), loop_, stats_, this)
                  : std::make_shared<Link>(me_.tls->AcceptPeer(std::move(stream), loop_), loop_,
                                           stats_, this);
  connections_.push_back({link, NodeId(), 0});
  link->Start();
}

Incoming::Connection* Incoming::Find(const Link& link) {
  auto it = std::find_if(connections_.begin(), connections_.end(),
                         [&link](const Connection& c) { return c.link.get() == &link; });
  return it == connections_.end() ? nullptr : &*it;
}

bool Incoming::Has(NodeId node) const {
  return std::ranges::count(connections_, node, &Connection::peer) > 0;
}

void Incoming::Remove(const Link& link) {
  std::erase_if(connections_, [&link](const Connection& c) { return c.link.get() == &link; });
}

void Incoming::OnPacket(Link& link, DecodedPacket& packet) {
  Connection* connection = Find(link);
  if (connection->peer == NodeId()) {
    if (packet.hello.has_value()) return Shake(*connection, *packet.hello);
    if (connection->challenged.has_value() && packet.messages.empty()) return;  // a heartbeat
    return Refuse(*connection, "it sent data before its hello message", "hello expected first");
  }
  // A hello after the handshake either announces a bootstrap id or is a refusal: the peer has
  // rejected our hello.
  if (packet.hello.has_value() && packet.hello->refusal.empty()) {
    const std::string fault = me_.Meet(*packet.hello);
    if (!fault.empty()) return Refuse(*connection, fault, "it says about this node: " + fault);
  }
  if (packet.hello.has_value() && !packet.hello->refusal.empty()) {
    ++stats_->refusals;
    log_->warn("shard {}: node {} at {} refused this node: {}", me_.shard.value(),
               connection->peer.value(), link.remote(), packet.hello->refusal);
  }
  on_content_(connection->peer, packet);
}

// A hello has no effect until its sender is authenticated.
void Incoming::Shake(Connection& connection, const Hello& hello) {
  std::optional<Greetings>& challenged = connection.challenged;
  const bool may_visit = me_.members_change && hello.node != me_.self && hello.node != NodeId();
  std::string fault = HelloFault(hello, me_, may_visit ? std::vector{hello.node} : peers_);
  if (const TlsStream* const tls = connection.link->tls(); fault.empty() && tls != nullptr) {
    fault = me_.tls->PeerFault(
        *tls, MUTATE(kListenerIgnoresCertifiedId, hello.node, NodeNamedBy(tls->PeerUris())));
  }
  const bool both_have_keys = !hello.challenge.empty() && !me_.secret.keys.empty();
  if (fault.empty() && !challenged.has_value() && both_have_keys) {
    challenged = {hello, me_.ToChallenge(*system_)};
    return connection.link->SendHello(challenged->listener);
  }
  if (fault.empty()) {
    fault = challenged.has_value()
                ? me_.secret.ProofFault(Role::kDialler, *challenged, hello.proofs)
                : me_.secret.UnprovenFault(connection.link->OnLoopback());
  }
  const Hello& first = challenged.has_value() ? challenged->dialler : hello;
  if (fault.empty()) fault = me_.Meet(first);
  if (fault.empty()) fault = TwinFault(first);
  if (!fault.empty()) return Refuse(connection, fault, "it says about this node: " + fault);
  Welcome(connection, first);
}

// `hello` is passed by value because removing a connection moves the others.
void Incoming::Welcome(Connection& connection, Hello hello) {
  // A node has only one connection to us. An older one is left over from a broken network path or
  // an earlier incarnation.
  std::vector<std::shared_ptr<Link>> older;
  for (const Connection& other : connections_) {
    if (other.peer == hello.node) older.push_back(other.link);
  }
  DECISION(kWholeNode, "admits node {} to shard {} (by a proof of the secret: {})", hello.node,
           me_.shard, connection.challenged.has_value());
  connection.peer = hello.node;
  connection.place = hello.place;
  connection.link->Trust();
  connection.link->SendHello(connection.challenged.has_value()
                                 ? me_.ToProof(Role::kListener, *connection.challenged)
                                 : me_.ToHello());
  for (const auto& link : older) {
    link->Close();
    Remove(*link);
  }
  ++stats_->connects;
  log_->debug("shard {}: node {} (incarnation {}) connected from the other side", me_.shard.value(),
              hello.node.value(), hello.incarnation.value());
  on_hello_(hello);
}

std::string Incoming::ElsewhereFault(const Hello& hello) {
  const auto connected = std::ranges::find(connections_, hello.node, &Connection::peer);
  if (connected == connections_.end() || !AreApart(connected->place, hello.place)) return {};
  const Place& there = connected->place;
  NoteTwin(hello.node, there, hello.place);
  return TwinsText(hello.node, ", at " + there.host + ":" + std::to_string(there.peer_port));
}

// If two processes with one node id are on different sides of a partition, no node is connected to
// both. Only a third node's report of the address reveals them.
void Incoming::Compare(const Sighting& sighting) {
  const auto connected = std::ranges::find(connections_, sighting.node, &Connection::peer);
  const Place seen{sighting.host, sighting.peer_port};
  if (connected != connections_.end() && AreApart(connected->place, seen))
    NoteTwin(sighting.node, connected->place, seen);
}

// Two processes that run as the same node would displace each other forever. The connected process
// stays if the other one is at a different address (a replaced machine has booted) or was admitted
// before it. Otherwise the new process is a restart of the connected one. The connection of a dead
// machine ends by the heartbeat timeout.
std::string Incoming::TwinFault(const Hello& hello) {
  if (hello.process == 0 || twins_.IsNewest(hello.node, hello.process)) return {};
  if (std::string fault = ElsewhereFault(hello); !fault.empty()) return fault;
  if (Has(hello.node) && twins_.WasAdmitted(hello.node, hello.process)) {
    NoteTwin(hello.node, hello.place, hello.place);
    return TwinsText(hello.node, "");
  }
  twins_.Admit(hello.node, hello.process);
  return {};
}

void Incoming::NoteTwin(NodeId node, const Place& connected, const Place& other) {
  DECISION(kWholeNode, "sees two processes as node {}, at {} and {}", node, connected.host,
           other.host);
  if (!PLANTED_BUG(kTwinNotReported)) twins_.Note(node, connected, other);
}

void Incoming::Refuse(Connection& connection, const std::string& fault, const std::string& answer) {
  DECISION(kWholeNode, "refuses a peer's connection: {}", fault);
  ++stats_->refusals;
  std::shared_ptr<Link> link = connection.link;
  log_->log(faults_.MayWarn(fault) ? spdlog::level::warn : spdlog::level::debug,
            "shard {}: refused the connection from {}: {}", me_.shard.value(), link->remote(),
            fault);
  link->SendHello(me_.ToRefusal(answer));
  link->Close();
  Remove(*link);
}

void Incoming::OnClosed(Link& link, std::string_view reason) {
  Connection* connection = Find(link);
  if (connection->peer == NodeId()) {
    // Send a refusal, so that a peer with another version learns ours and can log it.
    link.SendHello(me_.ToRefusal(std::string(reason)));
    log_->log(faults_.MayWarn(reason) ? spdlog::level::warn : spdlog::level::debug,
              "shard {}: closed the connection from {}, which has not identified itself: {}",
              me_.shard.value(), link.remote(), reason);
  } else {
    log_->info("shard {}: connection from node {} at {} ended: {}", me_.shard.value(),
               connection->peer.value(), link.remote(), reason);
  }
  Remove(link);
}

void Incoming::Tick(int silent_ticks_max) {
  twins_.Tick(silent_ticks_max);
  // A tick may close links, which removes them from the list.
  const std::vector<Connection> all = connections_;
  for (const Connection& each : all) {
    // Send no heartbeat before the handshake is done: the peer would treat it as a protocol error.
    if (each.peer != NodeId()) each.link->Tick(silent_ticks_max);
  }
  faults_.Tick();
  std::vector<std::shared_ptr<Link>> mute;
  for (Connection& connection : connections_) {
    if (connection.peer == NodeId() && ++connection.ticks_without_hello > silent_ticks_max) {
      mute.push_back(connection.link);
    }
  }
  for (const auto& link : mute) {
    Refuse(*Find(*link), "it did not identify itself", "timed out waiting for the hello message");
  }
}

}  // namespace paxosstore::net
