// The sending side of the pub/sub relay: the stream of what clients have published at this node
// (core/wire/relay_message.h), and how much of it each peer has. It does no I/O and reads no clock.
//
// A peer is healthy while it is connected and acknowledges what it is sent. A healthy peer misses
// nothing, because the caller throttles publishers while Lag is large. For any other peer, records
// are kept only within kKeptBytesMax and kKeptFor. If such a peer needs a dropped record, its next
// segment reports the gap.
#ifndef PAXOSSTORE_NET_SERVER_OUTBOX_H_
#define PAXOSSTORE_NET_SERVER_OUTBOX_H_

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/base/threshold.h"
#include "core/runtime/runtime.h"
#include "core/wire/relay_message.h"

namespace paxosstore::net {

class Outbox {
 public:
  static constexpr auto kSegmentBytesMax = THRESHOLD(kRelaySegmentBytes, uint64_t{64} << 10);
  // The approximate limit on unacknowledged bytes per peer. Consensus messages share the
  // connection, and must not wait behind a burst.
  static constexpr auto kWindowBytes = THRESHOLD(kRelayWindowBytes, uint64_t{1} << 20);
  // A peer whose acknowledgement is outstanding for this long counts as stalled: publishers no
  // longer wait for it until it sends one.
  static constexpr Duration kStalledAfter = Milliseconds(500);
  static constexpr auto kKeptBytesMax = THRESHOLD(kRelayKeptBytes, uint64_t{64} << 20);
  static constexpr auto kKeptFor = THRESHOLD(kRelayKeptAge, Seconds(10));

  // Creates an empty outbox. `stream` is the random id of this process's stream of published
  // messages, and must not be 0.
  explicit Outbox(uint64_t stream) : stream_(stream) {}

  // Keeps published messages for `node` from now on. Adding a node again has no effect.
  void AddPeer(NodeId node) { peers_.try_emplace(node); }
  void RemovePeer(NodeId node) { peers_.erase(node); }
  // Records that a new connection to `node` is up, so that the messages it has not acknowledged are
  // sent again.
  void OnConnected(NodeId node, Instant now);
  void OnDisconnected(NodeId node) { peers_[node].connected = false; }
  // Records how much of the stream `node` has acknowledged. Ignores acknowledgements of other
  // streams and of unknown nodes.
  void OnAck(NodeId node, const RelayAck& ack, Instant now);

  void Append(std::string_view channel, std::string_view message, Instant now,
              SubscriptionKind kind = SubscriptionKind::kChannel);
  // Returns the next chunk of the stream of published messages to send to `node`, or nullopt if
  // none may be sent now.
  std::optional<RelaySegment> Next(NodeId node);
  // Drops the messages that all peers have acknowledged, and those beyond kKeptBytesMax or kKeptFor
  // that only disconnected or stalled peers need.
  void Trim(Instant now);

  // Returns the number of bytes that the slowest peer has not acknowledged, ignoring peers that are
  // disconnected or stalled.
  uint64_t Lag(Instant now) const;
  bool empty() const { return records_.empty(); }

 private:
  struct Record {
    uint64_t offset;
    Instant published;
    std::string bytes;
    SubscriptionKind kind;
  };
  struct Peer {
    // The stream offset up to which the peer has acknowledged; never above `sent`.
    uint64_t acked = 0;
    uint64_t sent = 0;
    // The stream offset before which bytes were dropped that the peer had not acknowledged.
    uint64_t dropped_upto = 0;
    // The time since which an acknowledgement from the peer has been outstanding.
    Instant owes_since;
    bool connected = false;
    // Whether a segment of the stream must be sent to the peer even if it is empty.
    bool must_send = false;
  };

  // Returns the stream offset of the oldest byte that is still buffered.
  uint64_t begin() const { return records_.empty() ? end_ : records_.front().offset; }
  // Returns the record at this offset of the stream. REQUIRES: begin() <= offset < end_.
  std::deque<Record>::const_iterator RecordAt(uint64_t offset) const;

  const uint64_t stream_;
  uint64_t end_ = 0;
  std::deque<Record> records_;
  std::map<NodeId, Peer> peers_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OUTBOX_H_
