#include "sim/lib/streams/socket_table.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/base/check.h"

namespace paxsim {
namespace {

bool IsWildcard(const std::string& address) { return address == "0.0.0.0" || address == "::"; }

// Returns true if a socket that listens at `bound` gets the connections to `to`.
bool Covers(const Endpoint& bound, const Endpoint& to) {
  return bound.port == to.port && (IsWildcard(bound.address) || bound.address == to.address);
}

}  // namespace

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

std::vector<std::string> SocketTable::Resolve(const std::string& host) const {
  if (IsNumericAddress(host)) return {host};
  return simulation_->addresses().Resolve(host);
}

uint16_t SocketTable::FreePort() {
  constexpr uint32_t kFirstPort = 32768, kPorts = 28232;
  for (;;) {
    const auto port = static_cast<uint16_t>(kFirstPort + ports_taken_++ % kPorts);
    const auto has_port = [port](const auto& entry) { return entry.second.at.port == port; };
    if (std::ranges::none_of(listeners_, has_port)) return port;
  }
}

absl::StatusOr<SocketId> SocketTable::Listen(Endpoint* at, absl::AnyInvocable<void()> on_ready) {
  if (!IsWildcard(at->address) && !IsLoopbackAddress(at->address) &&
      simulation_->addresses().MachineAt(at->address) != node_) {
    return absl::UnavailableError("Cannot assign requested address");
  }
  if (at->port == 0) at->port = FreePort();
  for (const auto& [id, listener] : listeners_) {
    if (Covers(listener.at, *at) || Covers(*at, listener.at))
      return absl::AlreadyExistsError("Address already in use");
  }
  last_id_ = last_id_.Next();
  listeners_.emplace(last_id_, ListeningSocket{*at, std::move(on_ready)});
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

Connection& SocketTable::Add(Connection::Ends ends) {
  last_id_ = last_id_.Next();
  return connections_.try_emplace(last_id_, &context_, last_id_, std::move(ends)).first->second;
}

SocketId SocketTable::Connect(const Endpoint& to) {
  const AddressTable& addresses = simulation_->addresses();
  Connection::Ends ends{node_, {"127.0.0.1", FreePort()}, to};
  if (IsWildcard(to.address)) {
    ends.remote.address = ends.local.address;
  } else if (!IsLoopbackAddress(to.address)) {
    ends.peer = addresses.MachineAt(to.address).value_or(NodeId());
    ends.local.address = addresses.AddressOf(node_);
  }
  Connection& connection = Add(std::move(ends));
  if (!IsNumericAddress(to.address)) {
    connection.Abort(absl::InvalidArgumentError("'" + to.address + "' is not a numeric address"));
  } else if (connection.ends().local.address.empty()) {
    connection.Abort(absl::UnavailableError("Network is unreachable"));
  } else {
    connection.Open();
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
  for (const auto& [id, connection] : connections_)
    bytes += connection.received().bytes() + connection.unacknowledged_bytes();
  return bytes;
}

void SocketTable::At(Instant time, Work work) {
  context_.queue->Schedule(time, context_.actor, EventKind::kTimer,
                           [this, cuts = power_cuts_, work = std::move(work)]() mutable {
                             if (cuts == power_cuts_) std::move(work)();
                           });
}

void SocketTable::Send(NodeId to, Segment segment) {
  if (to == NodeId()) return;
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
    if (!Covers(listener.at, syn.route->to)) continue;
    if (listener.backlog.size() >= options().backlog) return;
    Add({from, syn.route->to, syn.route->from}).Open(syn.source);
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
    if (connection.ends().peer != peer || !connection.error().ok()) continue;
    connection.Abort(absl::UnavailableError("Connection reset by peer"));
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

}  // namespace paxsim
