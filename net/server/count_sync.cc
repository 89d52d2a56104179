#include "net/server/count_sync.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/glob.h"

namespace paxosstore::net {

void CountFeed::Change(SubscriptionKind kind, const std::string& name, int delta) {
  const auto place = entries_.try_emplace({kind, name}).first;
  Entry& entry = place->second;
  CHECK(delta > 0 || entry.count > 0);
  by_version_.erase(entry.version);
  if (zeros_.erase(entry.version) > 0) zero_bytes_ -= SizeOf(name);
  entry.count += delta;
  entry.version = ++version_;
  by_version_.emplace(version_, place);
  if (entry.count > 0) return;
  zeros_.insert(version_);
  zero_bytes_ += SizeOf(name);
}

void CountFeed::Await(Instant now, Work done) {
  waiters_.push_back(
      {MUTATE(kSubscribedBeforeCounted, version_, 0), now + kWaitMax, std::move(done)});
  DECISION_IF(!peers_.empty(), kWholeNode,
              "waits until its peers have version {} of its subscriber counts; the newest is {}",
              waiters_.back().version, version_);
}

std::vector<Work> CountFeed::Advance(Instant now) {
  std::vector<Work> ended;
  for (; !waiters_.empty(); waiters_.pop_front()) {
    Waiter& waiter = waiters_.front();
    bool waits = false;
    for (auto& [node, peer] : peers_) {
      if (peer.is_late || peer.acked >= waiter.version) continue;
      waits = now < waiter.deadline;
      peer.is_late = !waits;
    }
    if (waits) break;
    DECISION_IF(now >= waiter.deadline, kWholeNode,
                "stops waiting for the peers that lack version {} of its subscriber counts",
                waiter.version);
    if (waiter.done != nullptr) ended.push_back(std::move(waiter.done));
  }
  DropZeros();
  return ended;
}

std::optional<Instant> CountFeed::deadline() const {
  if (waiters_.empty()) return std::nullopt;
  return waiters_.front().deadline;
}

void CountFeed::DropZeros() {
  while (!zeros_.empty()) {
    const uint64_t version = *zeros_.begin();
    for (auto& [node, peer] : peers_) {
      if (!peer.sent.has_value() || *peer.sent >= version) continue;
      if (!peer.is_late || zero_bytes_ <= kZeroBytesMax) return;
      peer.sent.reset();
    }
    const Entries::iterator place = by_version_.at(version);
    zero_bytes_ -= SizeOf(place->first.second);
    entries_.erase(place);
    by_version_.erase(version);
    zeros_.erase(version);
  }
}

void CountFeed::StartCopy(NodeId node) { peers_[node] = Peer(); }

void CountFeed::OnAck(NodeId node, const CountAck& ack, Instant now) {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return;
  if (ack.id == CountAck::kNoCopy) return StartCopy(node);
  Peer& peer = found->second;
  // Acknowledgements arrive in order. One with another id belongs to an earlier copy.
  if (peer.in_flight.empty() || peer.in_flight.front().id != ack.id) return;
  const SentUpdate& update = peer.in_flight.front();
  if (update.version.has_value()) {
    peer.acked = *update.version;
    if (now - update.sent_at < kWaitMax) peer.is_late = false;
  }
  peer.bytes_in_flight -= update.bytes;
  peer.in_flight.pop_front();
}

std::vector<std::pair<NodeId, CountUpdate>> CountFeed::TakeUpdates(Instant now) {
  std::vector<std::pair<NodeId, CountUpdate>> updates;
  for (auto& [node, peer] : peers_) {
    while (peer.sent != version_ && peer.bytes_in_flight < kWindowBytes)
      updates.emplace_back(node, NextUpdate(peer, now));
    // An empty update lets a late peer show that it has recovered, before the next change needs it.
    if (peer.is_late && peer.in_flight.empty()) updates.emplace_back(node, NextUpdate(peer, now));
  }
  return updates;
}

CountUpdate CountFeed::NextUpdate(Peer& peer, Instant now) {
  CountUpdate update{.id = ++last_id_, .first = !peer.sent.has_value()};
  SentUpdate sent{update.id, SizeOf(""), now};
  auto next = by_version_.upper_bound(peer.sent.value_or(MUTATE(kCountsNotResent, 0, version_)));
  for (; next != by_version_.end() && sent.bytes < kUpdateBytes; ++next) {
    const auto& [key, entry] = *next->second;
    update.counts.push_back({key.first, key.second, entry.count});
    sent.bytes += SizeOf(key.second);
    peer.sent = entry.version;
  }
  DECISION_IF(update.first && size() > 0, kWholeNode,
              "begins a copy of its {} subscriber counts with {} of them", size(),
              update.counts.size());
  update.complete = next == by_version_.end();
  if (update.complete) peer.sent = sent.version = version_;
  peer.bytes_in_flight += sent.bytes;
  peer.in_flight.push_back(sent);
  return update;
}

bool RemoteCounts::Apply(NodeId node, const CountUpdate& update) {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return false;
  Peer& peer = found->second;
  if (update.first) peer.arriving.emplace();
  if (!peer.arriving.has_value() && !peer.has_copy) return false;
  Copy& copy = peer.arriving.has_value() ? *peer.arriving : peer.current;
  for (const auto& [kind, name, count] : update.counts) {
    Counts& counts = copy[static_cast<size_t>(kind)];
    if (count == 0) {
      counts.erase(name);
    } else {
      counts[name] = count;
    }
  }
  if (update.complete && peer.arriving.has_value()) {
    peer.current = std::move(copy);
    peer.arriving.reset();
    peer.has_copy = true;
  }
  return true;
}

bool RemoteCounts::HasAllCopies() const {
  return std::ranges::all_of(peers_, [](const auto& peer) { return peer.second.has_copy; });
}

int64_t RemoteCounts::Subscribers(SubscriptionKind kind, std::string_view name) const {
  int64_t sum = 0;
  for (const auto& [node, peer] : peers_) {
    const auto found = peer.Of(kind).find(name);
    if (found != peer.Of(kind).end()) sum += found->second;
  }
  return sum;
}

int64_t RemoteCounts::Receivers(SubscriptionKind kind, std::string_view channel) const {
  int64_t sum = Subscribers(kind, channel);
  if (kind != SubscriptionKind::kChannel) return sum;
  for (const auto& [node, peer] : peers_) {
    for (const auto& [pattern, count] : peer.Of(SubscriptionKind::kPattern)) {
      if (model::MatchesGlob(channel, pattern)) sum += count;
    }
  }
  return sum;
}

void RemoteCounts::CollectNames(SubscriptionKind kind, std::set<std::string>& names) const {
  for (const auto& [node, peer] : peers_) {
    for (const auto& [name, count] : peer.Of(kind)) names.insert(name);
  }
}

CountSync::CountSync(ServerCore* first, SendFn send)
    : core_(*first), send_(std::move(send)), feed_(first->random->Next(Draw::kKnob)) {}

CountSync::~CountSync() { core_.executor->Cancel(timer_); }

void CountSync::Announce(ServerCore& here, SubscriptionKind kind, std::vector<std::string> names,
                         int delta, Work done) {
  for (const std::string& name : names) local_bytes_ += delta * CountFeed::SizeOf(name);
  if (&here != &core_ && done != nullptr)
    done = [&here, work = std::move(done)]() mutable { here.executor->Post(std::move(work)); };
  auto change = [this, kind, names = std::move(names), delta, done = std::move(done)]() mutable {
    for (const std::string& name : names) feed_.Change(kind, name, delta);
    feed_.Await(core_.clock->Now(), std::move(done));
    ScheduleFlush();
  };
  if (&here == &core_) return change();
  core_.executor->Post(std::move(change));
}

void CountSync::OnConnected(NodeId node) {
  remote_.Lock()->AddPeer(node);
  send_(node, CountAck{CountAck::kNoCopy});
  feed_.StartCopy(node);
  ScheduleFlush();
}

void CountSync::OnDisconnected(NodeId node) {
  remote_.Lock()->RemovePeer(node);
  feed_.RemovePeer(node);
  ScheduleFlush();
}

void CountSync::OnUpdate(NodeId node, const CountUpdate& update) {
  if (remote_.Lock()->Apply(node, update)) send_(node, CountAck{update.id});
}

void CountSync::OnAck(NodeId node, const CountAck& ack) {
  feed_.OnAck(node, ack, core_.clock->Now());
  ScheduleFlush();
}

// All changes from one iteration of the event loop are sent together.
void CountSync::ScheduleFlush() {
  if (std::exchange(flush_is_due_, true)) return;
  core_.executor->Cancel(timer_);
  timer_ = core_.executor->After(Duration(), [this] { Flush(); });
}

void CountSync::Flush() {
  flush_is_due_ = false;
  const Instant now = core_.clock->Now();
  std::vector<Work> ended = feed_.Advance(now);
  for (auto& [node, update] : feed_.TakeUpdates(now)) send_(node, std::move(update));
  if (const std::optional<Instant> deadline = feed_.deadline())
    timer_ = core_.executor->After(*deadline - now, [this] { Flush(); });
  // The callbacks run last, because one may close a connection, which calls Announce.
  for (Work& done : ended) std::move(done)();
}

}  // namespace paxosstore::net
