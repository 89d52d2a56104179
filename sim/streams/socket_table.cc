#include "sim/streams/socket_table.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/check.h"

namespace paxosstore::sim {

SocketTable::SocketTable(Simulation* simulation, NodeId node, const StreamOptions& options)
    : simulation_(simulation),
      node_(node),
      context_{&simulation->queue(),
               simulation->queue().AddActor(absl::StrCat("n", node.value(), "/tcp")), options,
               std::bind_front(&SocketTable::Send, this),
               std::bind_front(&SocketTable::Settle, this)},
      endpoint_(simulation->network().Attach(node, NetworkModel::kStreamShard, context_.actor)) {
  CHECK_MSG(std::min({options.send_buffer_bytes, options.receive_buffer_bytes,
                      options.segment_bytes, options.backlog}) > 0,
            "the sizes in StreamOptions must be positive");
  CHECK_MSG(std::min({options.retransmission.first, options.retransmission.most, options.timeout}) >
                Duration(),
            "the durations in StreamOptions must be positive");
  endpoint_->SetBreakHandler(std::bind_front(&SocketTable::Break, this));
  PowerOn();
}

SocketTable::~SocketTable() { context_.queue->Kill(context_.actor); }

absl::StatusOr<SocketId> SocketTable::Listen(uint16_t port, absl::AnyInvocable<void()> on_ready) {
  if (port == 0) return absl::InvalidArgumentError("cannot listen on port 0");
  for (const auto& [id, listener] : listeners_) {
    if (listener.port != port) continue;
    return absl::AlreadyExistsError(absl::StrCat("port ", port, " is in use"));
  }
  last_id_ = last_id_.Next();
  listeners_.emplace(last_id_, ListeningSocket{port, std::move(on_ready)});
  return last_id_;
}

std::optional<SocketId> SocketTable::Accept(SocketId listener) {
  const auto found = listeners_.find(listener);
  if (found == listeners_.end()) return std::nullopt;
  std::vector<SocketId>& backlog = found->second.backlog;
  for (const SocketId id : backlog) {
    if (!connections_.at(id).established()) continue;
    std::erase(backlog, id);
    return id;
  }
  return std::nullopt;
}

Connection& SocketTable::Add(NodeId peer) {
  last_id_ = last_id_.Next();
  return connections_.try_emplace(last_id_, &context_, last_id_, peer).first->second;
}

SocketId SocketTable::Connect(NodeId peer, uint16_t port) {
  constexpr uint32_t kMachinesMax = 255;
  Connection& connection = Add(peer);
  if (peer.value() == 0 || peer.value() > kMachinesMax) {
    connection.Abort(absl::InvalidArgumentError(absl::StrCat("invalid node id ", peer.value())));
  } else {
    connection.Dial(port);
  }
  return last_id_;
}

Connection* SocketTable::Find(SocketId id) {
  const auto found = connections_.find(id);
  return found == connections_.end() || found->second.closed() ? nullptr : &found->second;
}

void SocketTable::Close(SocketId id) {
  if (const auto listener = listeners_.extract(id)) {
    for (const SocketId waiting : listener.mapped().backlog) {
      connections_.at(waiting).Abort(absl::CancelledError("the listener was closed"));
      connections_.erase(waiting);
    }
  } else if (Connection* const connection = Find(id)) {
    connection->Close();
    Settle(id);
  }
}

void SocketTable::CloseAll() {
  while (!listeners_.empty()) Close(listeners_.begin()->first);
  for (auto next = connections_.begin(); next != connections_.end();) Close((next++)->first);
}

void SocketTable::PowerOff() {
  listeners_.clear();
  connections_.clear();
  endpoint_->SetHandler(nullptr);
  ++power_cuts_;
}

void SocketTable::PowerOn() {
  endpoint_->SetHandler(
      [this](NodeId from, Frame frame) { Receive(from, static_cast<const Segment&>(*frame)); });
}

size_t SocketTable::buffered_bytes() const {
  size_t bytes = 0;
  for (const auto& [id, connection] : connections_) bytes += connection.buffered_bytes();
  return bytes;
}

void SocketTable::At(Instant time, Work work) {
  context_.queue->Schedule(time, context_.actor, EventKind::kTimer,
                           [this, cuts = power_cuts_, work = std::move(work)]() mutable {
                             if (cuts == power_cuts_) std::move(work)();
                           });
}

void SocketTable::Send(NodeId to, Segment segment) {
  auto frame = std::make_shared<const Segment>(std::move(segment));
  const Instant now = simulation_->now();
  if (to == node_) {
    constexpr Duration kLoopbackLatency = Microseconds(20);
    At(now + kLoopbackLatency, [this, frame] { Receive(node_, *frame); });
  } else if (frame->kind == Segment::Kind::kReset && now < breaks_end_) {
    // A link loses all frames for a while after a break, and RST is never retransmitted.
    At(breaks_end_, [this, to, frame] { endpoint_->Send(to, frame); });
  } else {
    endpoint_->Send(to, std::move(frame));
  }
}

void SocketTable::Receive(NodeId from, const Segment& segment) {
  if (segment.kind == Segment::Kind::kSyn) return ReceiveSyn(from, segment);
  const auto found = connections_.find(segment.destination);
  if (found == connections_.end() || !found->second.Matches(from, segment)) {
    return Refuse(from, segment);
  }
  found->second.Receive(segment);
  Settle(segment.destination);
}

void SocketTable::ReceiveSyn(NodeId from, const Segment& syn) {
  for (const auto& [id, connection] : connections_) {
    if (connection.Matches(from, syn)) return;  // The connection repeats a lost SYN-ACK by itself.
  }
  for (auto& [id, listener] : listeners_) {
    if (listener.port != syn.port) continue;
    if (listener.backlog.size() >= options().backlog) return;
    Add(from).Answer(syn);
    return listener.backlog.push_back(last_id_);
  }
  Refuse(from, syn);
}

void SocketTable::Refuse(NodeId from, const Segment& segment) {
  if (segment.kind == Segment::Kind::kReset) return;
  Segment reset;
  reset.kind = Segment::Kind::kReset;
  reset.source = segment.destination;
  reset.destination = segment.source;
  Send(from, std::move(reset));
}

void SocketTable::Break(NodeId peer) {
  breaks_end_ = simulation_->network().ConnectedFrom(node_);
  for (auto next = connections_.begin(); next != connections_.end();) {
    auto& [id, connection] = *next++;
    if (connection.peer() != peer || !connection.error().ok()) continue;
    connection.Abort(absl::UnavailableError("connection reset by the network"));
    Settle(id);
  }
}

void SocketTable::Settle(SocketId id) {
  Connection& connection = connections_.at(id);
  for (auto& [listener_id, listener] : listeners_) {
    if (std::ranges::find(listener.backlog, id) == listener.backlog.end()) continue;
    if (connection.error().ok()) return listener.on_ready();
    std::erase(listener.backlog, id);
    connection.Close();
  }
  if (connection.finished()) connections_.erase(id);
}

}  // namespace paxosstore::sim
