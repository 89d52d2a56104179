#include "net/server/relay.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/count_sync.h"
#include "net/server/loops.h"
#include "net/server/stop_check.h"
#include "net/server/subscribers.h"
#include "net/transport/tcp_network.h"

namespace paxosstore::net {
namespace {

// While the outbox holds records, it is polled at this interval for stalled or disconnected peers.
constexpr Duration kCheckOutboxEvery = Milliseconds(50);

}  // namespace

Relay::Relay(ServerCore* first)
    : core_(*first),
      outbox_(first->random->Next(Draw::kKnob) | 1),
      counts_(std::make_unique<CountSync>(first,
                                          [this](NodeId node, const RelayMessage& message) {
                                            network_->SendRelay(node, message);
                                          })),
      stop_check_(
          std::make_unique<StopCheck>(first, [this](NodeId node, const RelayMessage& message) {
            network_->SendRelay(node, message);
          })) {}

Relay::~Relay() {
  core_.executor->Cancel(timer_);
  if (network_ != nullptr) network_->SetRelayHandlers({});
}

void Relay::Attach(TcpNetwork* network) {
  network_ = network;
  const auto connected = [this](NodeId node, uint16_t protocol) { OnConnected(node, protocol); };
  const auto received = [this](NodeId node, const RelayMessage& message) {
    if (const auto* ack = std::get_if<RelayAck>(&message)) return OnAck(node, *ack);
    if (const auto* ack = std::get_if<CountAck>(&message)) return counts_->OnAck(node, *ack);
    if (const auto* update = std::get_if<CountUpdate>(&message))
      return counts_->OnUpdate(node, *update);
    if (const auto* query = std::get_if<HealthQuery>(&message))
      return stop_check_->OnQuery(node, *query);
    if (const auto* reply = std::get_if<HealthReply>(&message))
      return stop_check_->OnReply(node, *reply);
    OnSegment(node, std::get<RelaySegment>(message));
  };
  const auto disconnected = [this](NodeId node) {
    counts_->OnDisconnected(node);
    stop_check_->OnDisconnected(node);
  };
  network_->SetRelayHandlers({connected, received, disconnected});
  FollowNodes();
}

void Relay::FollowNodes() {
  if (network_ == nullptr) return;
  for (auto& [node, peer] : peers_) peer.is_listed = false;
  for (const NodeFacts::Peer& facts : core_.node.Everybody()) {
    if (facts.id == core_.node.self) continue;
    peers_[facts.id].is_listed = true;
    outbox_.AddPeer(facts.id);
  }
  ScheduleFlush();
}

void Relay::Send(SubscriptionKind kind, std::string_view channel, std::string_view message) {
  if (peers_.empty()) return;
  if (PLANTED_BUG(kBurstDropped) && outbox_.Lag(core_.clock->Now()) > Outbox::kWindowBytes) return;
  DECISION(kWholeNode, "relays {} on channel {} to {} nodes", message, channel, peers_.size());
  outbox_.Append(channel, message, core_.clock->Now(), kind);
  ScheduleFlush();
}

bool Relay::IsCongested() const { return outbox_.Lag(core_.clock->Now()) > kLagBytesMax; }

void Relay::AwaitLag(uint64_t bytes, Work go_on) {
  if (outbox_.Lag(core_.clock->Now()) <= bytes) return std::move(go_on)();
  waiters_.push_back({bytes, std::move(go_on)});
}

bool Relay::IsCaughtUp() const {
  if (!counts_->remote().Lock()->HasAllCopies()) return false;
  return std::ranges::all_of(peers_, [this](const auto& peer) {
    return peer.second.inbox.caught_up() || !network_->Connected(peer.first);
  });
}

void Relay::OnConnected(NodeId node, uint16_t protocol) {
  const Peer& peer = peers_[node];
  // An acknowledgement may have been dropped while there was no connection.
  if (peer.delivered.stream != 0) network_->SendRelay(node, peer.delivered);
  DECISION(kWholeNode, "relays to node {}, which speaks protocol {}", node, protocol);
  if (protocol >= kProtocolOfCounts) counts_->OnConnected(node);
  stop_check_->OnConnected(node, protocol);
  outbox_.OnConnected(node, core_.clock->Now());
  ScheduleFlush();
}

// The acknowledgement is sent only after all loops have delivered the messages. Otherwise a burst
// would pile up in their queues.
void Relay::OnSegment(NodeId node, const RelaySegment& segment) {
  const auto received =
      std::make_shared<const Inbox::Received>(peers_[node].inbox.Receive(segment));
  const auto deliver = [received](ServerCore& core) {
    const bool gap = received->gap && !PLANTED_BUG(kRelayLossUnnoticed);
    const size_t disconnected = gap ? DisconnectSubscribers(core) : 0;
    for (const auto& [kind, channel, message] : received->publications)
      Deliver(core, kind, channel, message);
    return disconnected;
  };
  AskAllLoops(core_, deliver, [this, node, ack = received->ack](const std::vector<size_t>& counts) {
    size_t disconnected = 0;
    for (const size_t count : counts) disconnected += count;
    if (disconnected > 0) {
      ++core_.counters.pubsub_gaps;
      core_.log->warn("disconnected {} subscriber(s): messages from node {} were lost",
                      disconnected, node.value());
    }
    peers_[node].delivered = ack;
    network_->SendRelay(node, ack);
  });
}

void Relay::OnAck(NodeId node, const RelayAck& ack) {
  outbox_.OnAck(node, ack, core_.clock->Now());
  ScheduleFlush();
}

// All messages published in one iteration of the event loop are sent together.
void Relay::ScheduleFlush() {
  if (std::exchange(flush_is_due_, true)) return;
  core_.executor->Cancel(timer_);
  timer_ = core_.executor->After(Duration(), [this] { Flush(); });
}

void Relay::Flush() {
  flush_is_due_ = false;
  for (auto& [node, peer] : peers_) SendSegments(node);
  std::erase_if(peers_, [this](const auto& entry) {
    const auto& [node, peer] = entry;
    if (peer.is_listed || network_->Connected(node)) return false;
    outbox_.RemovePeer(node);
    return true;
  });
  outbox_.Trim(core_.clock->Now());
  if (!flush_is_due_ && !outbox_.empty())
    timer_ = core_.executor->After(kCheckOutboxEvery, [this] { Flush(); });
  for (Waiter& waiter : std::exchange(waiters_, {}))
    AwaitLag(waiter.lag_bytes, std::move(waiter.go_on));
}

void Relay::SendSegments(NodeId node) {
  if (!network_->Connected(node)) return outbox_.OnDisconnected(node);
  while (std::optional<RelaySegment> segment = outbox_.Next(node)) {
    if (PLANTED_BUG(kRelayLossUnnoticed)) OnAck(node, {segment->stream, segment->end});
    network_->SendRelay(node, *std::move(segment));
  }
}

}  // namespace paxosstore::net
