#include "net/server/outbox.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/codec.h"

namespace paxosstore::net {

std::deque<Outbox::Record>::const_iterator Outbox::RecordAt(uint64_t offset) const {
  return std::prev(std::ranges::upper_bound(records_, offset, {}, &Record::offset));
}

void Outbox::OnConnected(NodeId node, Instant now) {
  Peer& peer = peers_[node];
  // The peer may be a new process, which does not have the first part of a record.
  if (peer.acked >= begin() && peer.acked < end_) peer.acked = RecordAt(peer.acked)->offset;
  peer.sent = peer.acked;
  peer.owes_since = now;
  peer.connected = peer.must_send = true;
}

void Outbox::OnAck(NodeId node, const RelayAck& ack, Instant now) {
  const auto found = peers_.find(node);
  if (ack.stream != stream_ || found == peers_.end()) return;
  Peer& peer = found->second;
  if (ack.upto >= peer.dropped_upto) peer.dropped_upto = 0;
  peer.acked = std::clamp(ack.upto, peer.acked, peer.sent);
  peer.owes_since = now;
}

void Outbox::Append(std::string_view channel, std::string_view message, Instant now,
                    SubscriptionKind kind) {
  for (auto& [node, peer] : peers_) {
    if (peer.acked == end_) peer.owes_since = now;
    peer.must_send |= peer.sent == end_;
  }
  std::string bytes;
  PutBytes(bytes, channel);
  PutBytes(bytes, message);
  const uint64_t offset = std::exchange(end_, end_ + bytes.size());
  records_.push_back({offset, now, std::move(bytes), kind});
}

std::optional<RelaySegment> Outbox::Next(NodeId node) {
  Peer& peer = peers_[node];
  if (!peer.connected) return std::nullopt;
  if (peer.sent - peer.acked >= kWindowBytes) {
    // The peer has to learn that the stream has grown. Otherwise it would not detect a gap if this
    // process ended now.
    if (!std::exchange(peer.must_send, false)) return std::nullopt;
    return RelaySegment{stream_, peer.sent, end_, peer.dropped_upto, {}};
  }
  if (peer.sent < begin()) {
    // Skipping reopens the window, so a stalled peer first has to acknowledge the bytes in flight.
    if (peer.acked < peer.sent) return std::nullopt;
    peer.acked = peer.sent = peer.dropped_upto = begin();
    peer.must_send = true;
  }
  if (!std::exchange(peer.must_send, false) && peer.sent == end_) return std::nullopt;
  RelaySegment segment{stream_, peer.sent, end_, peer.dropped_upto, {}};
  const uint64_t upto = peer.sent + kSegmentBytesMax.Cap(end_ - peer.sent);
  if (peer.sent == upto) return segment;
  for (auto record = RecordAt(peer.sent); peer.sent < upto; ++record) {
    segment.bytes.append(record->bytes, peer.sent - record->offset, upto - peer.sent);
    peer.sent = segment.offset + segment.bytes.size();
    const bool has_ended = peer.sent == record->offset + record->bytes.size();
    if (has_ended && record->kind == SubscriptionKind::kShardChannel)
      segment.shard_ends.push_back(peer.sent);
  }
  return segment;
}

void Outbox::Trim(Instant now) {
  uint64_t acked_by_all = end_;
  for (const auto& [node, peer] : peers_) acked_by_all = std::min(acked_by_all, peer.acked);
  const uint64_t acked_by_healthy = end_ - Lag(now);
  while (!records_.empty()) {
    const Record& first = records_.front();
    const bool beyond_limits = end_ - begin() + records_.size() * sizeof(Record) > kKeptBytesMax ||
                               now - first.published > kKeptFor;
    const uint64_t unneeded_upto = beyond_limits ? acked_by_healthy : acked_by_all;
    if (first.offset + first.bytes.size() > unneeded_upto) return;
    records_.pop_front();
  }
}

uint64_t Outbox::Lag(Instant now) const {
  uint64_t acked = end_;
  for (const auto& [node, peer] : peers_) {
    if (peer.connected && now - peer.owes_since < kStalledAfter)
      acked = std::min(acked, peer.acked);
  }
  return end_ - std::max(acked, begin());
}

}  // namespace paxosstore::net
