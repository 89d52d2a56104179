#include <paxsim/sim_network.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"

namespace paxsim {
namespace {

// Returns the Occasion::stream for choices about a frame.
uint32_t StreamOf(NodeId from, ShardNumber shard, NodeId to) {
  return from.value() << 16 | to.value() << 8 | shard.value();
}

}  // namespace

bool IsStreamOfLink(uint32_t stream, NodeId from, NodeId to) {
  return (stream | StreamOf(NodeId(), ShardNumber(0xFF), NodeId())) ==
         StreamOf(from, ShardNumber(0xFF), to);
}

NetworkModel::NetworkModel(EventQueue* queue, Decisions* decisions)
    : queue_(queue), decisions_(decisions) {}

NetworkModel::~NetworkModel() = default;

NetworkModel::Link& NetworkModel::LinkOf(NodeId from, NodeId to) {
  const uint32_t needed = std::max(from.value(), to.value()) + 1;
  if (needed > nodes_) {
    std::vector<Link> grown(size_t{needed} * needed);
    for (Link& link : grown) link.options = default_link_;
    for (uint32_t f = 0; f < nodes_; ++f) {
      for (uint32_t t = 0; t < nodes_; ++t) grown[f * needed + t] = links_[f * nodes_ + t];
    }
    links_ = std::move(grown);
    nodes_ = needed;
  }
  return links_[from.value() * nodes_ + to.value()];
}

NetworkModel::Port* NetworkModel::FindPort(NodeId node, ShardNumber shard) {
  if (node.value() >= ports_.size()) return nullptr;
  std::vector<Port>& shards = ports_[node.value()];
  return shard.value() < shards.size() ? &shards[shard.value()] : nullptr;
}

std::unique_ptr<SimNetwork> NetworkModel::Attach(NodeId node, ShardNumber shard, ActorId actor) {
  if (node.value() >= ports_.size()) ports_.resize(node.value() + 1);
  std::vector<Port>& shards = ports_[node.value()];
  if (shard.value() >= shards.size()) shards.resize(shard.value() + 1);
  Port& port = shards[shard.value()];
  CHECK(port.endpoint == nullptr);
  if (port.was_used) Reconnect(node);
  std::unique_ptr<SimNetwork> endpoint(new SimNetwork(this, node, shard, actor));
  port = {actor, endpoint.get(), /*was_used=*/true};
  return endpoint;
}

// Removes the shard's endpoint. Frames that the process has sent may still be buffered in its
// machine, and be lost with it.
void NetworkModel::Detach(NodeId node, ShardNumber shard) {
  FindPort(node, shard)->endpoint = nullptr;
  for (uint32_t other = 0; other < nodes_; ++other) {
    if (NodeId(other) == node) continue;
    Link& link = LinkOf(node, NodeId(other));
    if (ChooseForLink(purposes::kLoss, link, node, NodeId(other)).Chance({1, 4})) ++link.connection;
  }
}

void NetworkModel::set_ordered(bool ordered) {
  CHECK_MSG(in_flight_ == 0, "set_ordered must be called while no frame is in transit");
  ordered_ = ordered;
}

void NetworkModel::SetAllLinks(const LinkOptions& options) {
  default_link_ = options;
  for (Link& link : links_) link.options = options;
}

void NetworkModel::SetLink(NodeId from, NodeId to, const LinkOptions& options) {
  LinkOf(from, to).options = options;
}

const LinkOptions& NetworkModel::link(NodeId from, NodeId to) { return LinkOf(from, to).options; }

void NetworkModel::SetBlocked(NodeId from, NodeId to, bool blocked) {
  Link& link = LinkOf(from, to);
  if (link.blocked == blocked) return;
  if (observer_ != nullptr) observer_->OnBlocked(from, to, blocked);
  link.blocked = blocked;
  Link& back = LinkOf(to, from);
  if (!blocked) {
    Release(link, from, to);
    if (!back.blocked) Release(back, to, from);
    return;
  }
  RandomStream chance = ChooseForLink(purposes::kLoss, link, from, to);
  link.stands_since = std::min(link.stands_since, queue_->now());
  link.holds = chance.Chance({1, 2});
  if (back.stands_since != kNever || chance.Chance({1, 2})) return;
  back.stands_since = queue_->now() + chance.Between({}, kUnacknowledgedMax);
  back.holds = true;
}

RandomStream NetworkModel::ChooseForLink(Purpose purpose, Link& link, NodeId from, NodeId to) {
  const uint32_t stream = StreamOf(from, ShardNumber(0xFF), to);  // no frame uses this shard id
  return decisions_->At(purpose, link.moments.Next(stream, queue_->now()));
}

// Ends the stall of a link. TCP doubles its retransmission timeout, so traffic resumes after up to
// the length of the stall again. If the total exceeds kHeldMax, the connection has been closed.
void NetworkModel::Release(Link& link, NodeId from, NodeId to) {
  const Instant now = queue_->now();
  const Instant since = std::exchange(link.stands_since, kNever);
  if (since > now) return;  // the link never stalled
  RandomStream wait = ChooseForLink(purposes::kDelay, link, from, to);
  const Instant given_up = since + kHeldMax;
  const Instant resumes = now + wait.Between({}, link.holds ? now - since : Duration{});
  in_flight_ -= link.held.size();
  if (resumes > given_up) {
    link.connected_at = std::max(now, given_up) + wait.Between(kRedialMin / 2, kRedialMax);
    for (const InFlight& flight : std::exchange(link.held, {})) {
      End(&link.counters.blocked, flight.number, FrameEnd::kBlocked, true);
    }
    return;
  }
  link.resumes_at = resumes;
  for (InFlight& flight : std::exchange(link.held, {})) {
    const Occasion occasion =
        link.moments.Next(StreamOf(flight.from, flight.shard, flight.to), now);
    RandomStream delay = decisions_->At(purposes::kDelay, occasion);
    const Duration latency =
        link.resumes_at - now + link.distance + Sample(link.options.latency, delay);
    const ActorId receiver = FindPort(flight.to, flight.shard)->actor;
    Fly(std::move(flight), receiver, latency);
  }
}

// Reconnects a restarted node to all others, in both directions. Frames in transit to it may still
// arrive.
void NetworkModel::Reconnect(NodeId node) {
  for (uint32_t other = 0; other < nodes_; ++other) {
    if (NodeId(other) == node) continue;
    Dial(node, NodeId(other));
    Dial(NodeId(other), node);
  }
}

void NetworkModel::BeginSilence(NodeId node) {
  for (uint32_t other = 0; other < nodes_; ++other) {
    const NodeId to(other);
    const auto is_there = [&](const InFlight& flight) {
      return flight.frame != nullptr && flight.from == node && flight.to == to;
    };
    if (std::ranges::none_of(flights_, is_there) ||
        !ChooseForLink(purposes::kDelay, LinkOf(node, to), node, to).Chance({1, 2})) {
      continue;
    }
    for (InFlight& flight : flights_) flight.unsent = flight.unsent || is_there(flight);
  }
}

void NetworkModel::EndSilence(NodeId node) {
  for (uint32_t other = 0; other < nodes_; ++other) {
    if (NodeId(other) == node) continue;
    ResetSilentConnection(node, NodeId(other));
    // Frames that had already reached the node may still be in its receive buffer.
    Link& link = LinkOf(NodeId(other), node);
    const bool lost = ChooseForLink(purposes::kLoss, link, NodeId(other), node).Chance({1, 2});
    if (lost) ResetSilentConnection(NodeId(other), node);
  }
}

// The recorder calls this function, so it must not add links: Detach draws once for each of them.
bool NetworkModel::blocked(NodeId from, NodeId to) {
  return from.value() < nodes_ && to.value() < nodes_ && LinkOf(from, to).blocked;
}

void NetworkModel::ResetConnection(NodeId from, NodeId to) {
  ResetSilentConnection(from, to);
  NotifyOfBreak(from, kStreamShard, to);
}

void NetworkModel::ResetSilentConnection(NodeId from, NodeId to) {
  ++LinkOf(from, to).connection;
  Dial(from, to);
  for (ShardNumber shard(0); shard != kStreamShard && FindPort(from, shard); shard = shard.Next()) {
    NotifyOfBreak(from, shard, to);
  }
}

void NetworkModel::NotifyOfBreak(NodeId from, ShardNumber shard, NodeId to) {
  const Port* const port = FindPort(from, shard);
  if (port == nullptr || port->endpoint == nullptr || port->endpoint->on_break_ == nullptr) return;
  queue_->Schedule(queue_->now(), port->actor, EventKind::kWorld, [this, from, shard, to] {
    SimNetwork* const endpoint = FindPort(from, shard)->endpoint;
    if (endpoint != nullptr && endpoint->on_break_ != nullptr) endpoint->on_break_(to);
  });
}

Instant NetworkModel::ConnectedFrom(NodeId node) {
  Instant from = queue_->now();
  if (node.value() >= nodes_) return from;
  for (uint32_t other = 1; other < nodes_; ++other) {
    for (const Link* link : {&LinkOf(node, NodeId(other)), &LinkOf(NodeId(other), node)}) {
      from = std::max({from, link->connected_at, link->resumes_at});
    }
  }
  return from;
}

void NetworkModel::Dial(NodeId from, NodeId to) {
  Link& link = LinkOf(from, to);
  RandomStream wait = ChooseForLink(purposes::kDelay, link, from, to);
  const Duration longest = wait.Chance({1, 4}) ? kRedialMax : kRedialMin;  // the first try may fail
  link.connected_at = queue_->now() + wait.Between(kRedialMin / 2, longest);
}

void NetworkModel::SetExtraLatency(NodeId from, NodeId to, Duration extra) {
  LinkOf(from, to).extra_latency = extra;
}

void NetworkModel::SetBandwidth(NodeId from, NodeId to, uint64_t bytes_per_second) {
  Link& link = LinkOf(from, to);
  link.bytes_per_second = bytes_per_second;
  const Duration queued = std::min(link.free_at - queue_->now(), kBacklogMax);
  link.free_at = {};
  if (queued <= Duration{}) return;
  // TCP does not notice at once that more bandwidth is available.
  RandomStream wait = ChooseForLink(purposes::kDelay, link, from, to);
  link.resumes_at = queue_->now() + wait.Between({}, queued);
}

void NetworkModel::SetReadRate(NodeId node, uint64_t bytes_per_second) {
  slow_readers_[node].bytes_per_second = bytes_per_second;
  if (bytes_per_second == 0) slow_readers_.erase(node);
}

void NetworkModel::ClearModifiers() {
  corruption_ = {};
  slow_readers_.clear();
  for (Link& link : links_) {
    link.extra_latency = {};
    link.bytes_per_second = 0;
    link.free_at = {};
  }
}

std::optional<Duration> NetworkModel::Transmit(Link& link, const Frame& frame,
                                               RandomStream& delay) {
  if (link.bytes_per_second == 0) return Duration{};
  const Instant now = queue_->now();
  if (link.free_at > now + kBacklogMax) return std::nullopt;
  if (link.free_at > now) ++link.counters.queued;
  // A router in front of a slow link drops packets. TCP retransmits them after a timeout, which
  // also delays the packets behind them.
  const Duration queued = link.free_at - now;
  if (queued > kQueueMax && delay.Chance({1, 50})) link.free_at = link.free_at + queued;
  link.free_at = std::max(link.free_at, now) + TimeAtRate(frame, link.bytes_per_second);
  return link.free_at - now;
}

static uint64_t BytesOfFrame(const Frame& frame, const NetworkModel::SizeFn& size) {
  if (size) return size(frame);
  const auto* const described = dynamic_cast<const DescribedPayload*>(frame.get());
  return described == nullptr ? 100 : described->bytes();
}

Duration NetworkModel::TimeAtRate(const Frame& frame, uint64_t bytes_per_second) const {
  const uint64_t bytes = BytesOfFrame(frame, frame_size_);
  return Nanoseconds(static_cast<int64_t>(bytes * 1'000'000'000 / bytes_per_second));
}

Instant NetworkModel::Read(NodeId to, const Frame& frame, Instant arrival) {
  const auto found = slow_readers_.find(to);
  if (found == slow_readers_.end()) return arrival;
  SlowReader& reader = found->second;
  reader.free_at = std::max(reader.free_at, arrival) + TimeAtRate(frame, reader.bytes_per_second);
  return reader.free_at;
}

uint64_t NetworkModel::Underway(NodeId from, NodeId to) {
  const Link& link = LinkOf(from, to);
  if (link.bytes_per_second == 0 || link.free_at <= queue_->now()) return 0;
  const auto waits_ns = static_cast<uint64_t>((link.free_at - queue_->now()).ns);
  return waits_ns / 1000 * link.bytes_per_second / 1'000'000;
}

void NetworkModel::UnblockAll() {
  for (uint32_t from = 0; from < nodes_; ++from) {
    for (uint32_t to = 0; to < nodes_; ++to) SetBlocked(NodeId(from), NodeId(to), false);
  }
}

const LinkCounters& NetworkModel::counters(NodeId from, NodeId to) {
  return LinkOf(from, to).counters;
}

LinkCounters NetworkModel::total() const {
  LinkCounters sum;
  for (const Link& link : links_) {
    sum.sent += link.counters.sent;
    sum.bytes += link.counters.bytes;
    sum.delivered += link.counters.delivered;
    sum.lost += link.counters.lost;
    sum.duplicated += link.counters.duplicated;
    sum.reordered += link.counters.reordered;
    sum.blocked += link.counters.blocked;
    sum.undeliverable += link.counters.undeliverable;
    sum.corrupted += link.counters.corrupted;
    sum.reset += link.counters.reset;
    sum.overflowed += link.counters.overflowed;
    sum.queued += link.counters.queued;
    sum.between_regions += link.counters.between_regions;
  }
  return sum;
}

FrameNumber NetworkModel::Begin(NodeId from, NodeId to, const Frame& frame, bool duplicate) {
  frames_ = frames_.Next();
  if (observer_ != nullptr) observer_->OnFrame(frames_, from, to, frame, duplicate);
  return frames_;
}

void NetworkModel::End(uint64_t* counter, FrameNumber number, FrameEnd end, bool travelled) {
  ++*counter;
  if (observer_ != nullptr) observer_->OnFrameEnd(number, end, travelled);
}

void NetworkModel::Send(NodeId from, ShardNumber shard, NodeId to, Frame frame) {
  if (on_send_) on_send_(from, shard, to, frame);
  Link& link = LinkOf(from, to);
  ++link.counters.sent;
  link.counters.bytes += BytesOfFrame(frame, frame_size_);
  if (link.distance > Duration()) ++link.counters.between_regions;
  const FrameNumber number = Begin(from, to, frame, false);
  const uint32_t stream = StreamOf(from, shard, to);
  const Occasion occasion = link.moments.Next(stream, queue_->now());
  if (Stands(link) && !link.holds) {
    End(&link.counters.blocked, number, FrameEnd::kBlocked, false);
  } else if (queue_->now() < link.connected_at) {
    End(&link.counters.reset, number, FrameEnd::kReset, false);
  } else if (decisions_->At(purposes::kLoss, occasion).Chance(link.options.loss)) {
    End(&link.counters.lost, number, FrameEnd::kLost, false);
  } else {
    if (!ordered_ &&
        decisions_->At(purposes::kDuplicate, occasion).Chance(link.options.duplicate)) {
      ++link.counters.duplicated;
      const FrameNumber second = Begin(from, to, frame, true);
      Launch(link, link.moments.Next(stream, queue_->now()), from, shard, to, frame, second);
    }
    Launch(link, occasion, from, shard, to, std::move(frame), number);
  }
}

// Returns the extra delay of a frame whose reverse link is congested, since acknowledgements wait
// in that link's queue. So do heartbeats, which may cause the connection to be reset.
Duration NetworkModel::WaitForTheOtherWay(NodeId from, NodeId to, RandomStream& delay) {
  const Duration queued = std::min(LinkOf(to, from).free_at - queue_->now(), kBacklogMax);
  if (queued <= kQueueMax) return {};
  if (queued > kSilenceMin && delay.Chance({1, 200})) ResetSilentConnection(from, to);
  return delay.Between({}, queued);
}

void NetworkModel::Launch(Link& link, const Occasion& occasion, NodeId from, ShardNumber shard,
                          NodeId to, Frame frame, FrameNumber number) {
  const Port* port = FindPort(to, shard);
  if (port == nullptr) {
    return End(&link.counters.undeliverable, number, FrameEnd::kUndeliverable, false);
  }
  RandomStream delay = decisions_->At(purposes::kDelay, occasion);
  const std::optional<Duration> transmission = Transmit(link, frame, delay);
  if (!transmission.has_value()) {
    return End(&link.counters.overflowed, number, FrameEnd::kOverflowed, false);
  }
  Duration latency =
      *transmission + link.distance + link.extra_latency + Sample(link.options.latency, delay);
  if (PLANTED_BUG(kNetworkKeepsOrder)) latency = *transmission + link.options.latency.base;
  latency = latency + WaitForTheOtherWay(from, to, delay);
  RandomStream reorder = decisions_->At(purposes::kReorder, occasion);
  if (!ordered_ && reorder.Chance(link.options.reorder) && !PLANTED_BUG(kNetworkKeepsOrder)) {
    ++link.counters.reordered;
    latency = latency + reorder.Between({}, link.options.reorder_delay_max);
  }
  if (queue_->now() < link.resumes_at) latency = latency + (link.resumes_at - queue_->now());
  latency = Read(to, frame, queue_->now() + latency) - queue_->now();
  const bool corrupt =
      corruption_.numerator > 0 && decisions_->At(purposes::kCorrupt, occasion).Chance(corruption_);
  Fly({std::move(frame), from, to, shard, link.connection, corrupt, number}, port->actor, latency);
}

void NetworkModel::Fly(InFlight flight, ActorId receiver, Duration latency) {
  uint32_t index = static_cast<uint32_t>(flights_.size());
  if (free_flights_.empty()) {
    flights_.emplace_back();
  } else {
    index = free_flights_.back();
    free_flights_.pop_back();
  }
  if (ordered_) turns_[{StreamOf(flight.from, flight.shard, flight.to), flight.number}] = {};
  flights_[index] = std::move(flight);
  ++in_flight_;
  queue_->Schedule(
      queue_->now() + latency, receiver, EventKind::kFrame, [this, index] { Arrive(index); },
      OnKill::kKeep);
}

// Sends the frame from an event of the sender, because such an event waits while the sender is
// paused.
void NetworkModel::SendAfterPause(uint32_t flight) {
  const auto go_on = [this, flight] {
    const InFlight& sent = flights_[flight];
    const Link& link = LinkOf(sent.from, sent.to);
    queue_->Schedule(
        queue_->now() + link.distance + link.options.latency.base,
        FindPort(sent.to, sent.shard)->actor, EventKind::kFrame, [this, flight] { Arrive(flight); },
        OnKill::kKeep);
  };
  const ActorId sender = FindPort(flights_[flight].from, flights_[flight].shard)->actor;
  queue_->Schedule(queue_->now(), sender, EventKind::kFrame, go_on, OnKill::kKeep);
}

bool NetworkModel::WaitsForItsTurn(uint32_t flight) {
  const InFlight& arrived = flights_[flight];
  const uint32_t stream = StreamOf(arrived.from, arrived.shard, arrived.to);
  const auto first = turns_.lower_bound({stream, FrameNumber()});
  if (first->first.second != arrived.number) {
    turns_.at({stream, arrived.number}) = flight;
    return true;
  }
  const auto next = turns_.erase(first);
  if (next != turns_.end() && next->first.first == stream && next->second.has_value()) {
    const uint32_t waiting = *std::exchange(next->second, std::nullopt);
    queue_->Schedule(
        queue_->now(), FindPort(arrived.to, arrived.shard)->actor, EventKind::kFrame,
        [this, waiting] { Arrive(waiting); }, OnKill::kKeep);
  }
  return false;
}

void NetworkModel::Arrive(uint32_t flight) {
  if (std::exchange(flights_[flight].unsent, false)) return SendAfterPause(flight);
  if (ordered_ && WaitsForItsTurn(flight)) return;
  InFlight arrived = std::move(flights_[flight]);
  free_flights_.push_back(flight);
  --in_flight_;
  Link& link = LinkOf(arrived.from, arrived.to);
  if (Stands(link)) {
    if (link.holds) {
      ++in_flight_;
      return link.held.push_back(std::move(arrived));
    }
    return End(&link.counters.blocked, arrived.number, FrameEnd::kBlocked, true);
  }
  if (link.connection != arrived.connection) {
    return End(&link.counters.reset, arrived.number, FrameEnd::kReset, true);
  }
  if (carry_) arrived.frame = carry_(arrived.frame, arrived.number, arrived.corrupt);
  if (arrived.corrupt) {
    End(&link.counters.corrupted, arrived.number, FrameEnd::kCorrupted, true);
    return ResetConnection(arrived.from, arrived.to);
  }
  const Port* port = FindPort(arrived.to, arrived.shard);
  SimNetwork* const endpoint = port->endpoint;
  const bool reachable = endpoint != nullptr && !endpoint->stale() && endpoint->handler_;
  if (!reachable) {
    return End(&link.counters.undeliverable, arrived.number, FrameEnd::kUndeliverable, true);
  }
  End(&link.counters.delivered, arrived.number, FrameEnd::kDelivered, true);
  if (on_deliver_) on_deliver_(arrived.from, arrived.shard, arrived.to, arrived.frame);
  endpoint->handler_(arrived.from, std::move(arrived.frame));
}

SimNetwork::SimNetwork(NetworkModel* model, NodeId node, ShardNumber shard, ActorId actor)
    : model_(model), node_(node), shard_(shard), actor_(actor), life_(model->queue_->life(actor)) {}

SimNetwork::~SimNetwork() { model_->Detach(node_, shard_); }

void SimNetwork::Send(NodeId to, Frame frame) {
  CHECK(to != node_);
  if (stale()) return;
  model_->Send(node_, shard_, to, std::move(frame));
}

uint64_t SimNetwork::Underway(NodeId to) const { return model_->Underway(node_, to); }

void SimNetwork::SetHandler(Handler handler) { handler_ = std::move(handler); }

std::string DefaultAddress(NodeId machine) {
  return "10.0." + std::to_string(machine.value() / 256) + "." +
         std::to_string(machine.value() % 256);
}

void AddressTable::Assign(NodeId machine, const std::string& address) {
  if (const std::optional<NodeId> owner = MachineAt(address)) addresses_.erase(*owner);
  addresses_[machine] = address;
}

std::string AddressTable::AddressOf(NodeId machine) const {
  const auto found = addresses_.find(machine);
  return found == addresses_.end() ? "" : found->second;
}

std::optional<NodeId> AddressTable::MachineAt(const std::string& address) const {
  if (address.empty()) return std::nullopt;
  for (const auto& [machine, assigned] : addresses_) {
    if (assigned == address) return machine;
  }
  return std::nullopt;
}

void AddressTable::SetName(const std::string& name, std::vector<std::string> addresses) {
  names_[name] = std::move(addresses);
}

std::vector<std::string> AddressTable::Resolve(const std::string& name) const {
  if (name == "localhost") return {"127.0.0.1"};
  const auto found = names_.find(name);
  return found == names_.end() ? std::vector<std::string>() : found->second;
}

}  // namespace paxsim
