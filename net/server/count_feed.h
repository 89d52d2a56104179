// The subscriber counts of this node, and how much of them each connected peer knows. This is the
// sending side of count_sync.h. It does no I/O and reads no clock.
//
// Each change gives its count the next version number, and a peer is sent the counts in the order
// of their versions. So there is no queue of changes that could grow: a peer that is behind gets
// only the latest count of each name, and a new peer begins at version 0.
//
// A peer is *late* if it has not acknowledged a change within kWaitMax. Nothing waits for a late
// peer until it has acknowledged a complete update within that time.
#ifndef PAXOSSTORE_NET_SERVER_COUNT_FEED_H_
#define PAXOSSTORE_NET_SERVER_COUNT_FEED_H_

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/runtime/executor.h"
#include "core/runtime/time.h"
#include "core/wire/relay_message.h"
#include "net/server/outbox.h"

namespace paxosstore::net {

class CountFeed {
 public:
  static constexpr Duration kWaitMax = Outbox::kStalledAfter;
  // The approximate limits on one update, and on the unacknowledged updates of one peer. Consensus
  // messages share the connection, and must not wait long behind them.
  static constexpr uint64_t kUpdateBytes = 64 << 10, kWindowBytes = 256 << 10;
  // A count of zero is kept until it has been sent to all peers. If such counts exceed this size,
  // they are not kept for late peers, which get a new copy instead.
  static constexpr uint64_t kZeroBytesMax = 1 << 20;

  // Returns the size with which a channel or pattern counts towards limits.
  static uint64_t SizeOf(std::string_view name) { return name.size() + 64; }

  // The ids of updates begin at a number derived from `random`, so that an acknowledgement that was
  // meant for an earlier process matches none of them.
  explicit CountFeed(uint64_t random) : last_id_(random / 2) {}

  // Adds `delta`, which is 1 or -1, to a count. Call Await after a series of changes.
  void Change(SubscriptionKind kind, const std::string& name, int delta);
  // Registers the callback `done`, which may be null. Advance returns it once each peer has
  // acknowledged all earlier changes of the counts, or has timed out.
  void Await(Instant now, Work done);
  // Finds the late peers, drops the counts of zero that no peer needs, and returns the callbacks
  // whose wait has ended.
  std::vector<Work> Advance(Instant now);
  // Returns the time by which Advance must be called again, or nullopt if nothing waits.
  std::optional<Instant> deadline() const;

  // Adds `node` as a peer if necessary, and begins to send it a new copy of all counts.
  void StartCopy(NodeId node);
  void RemovePeer(NodeId node) { peers_.erase(node); }
  // Ignores `ack` unless `node` is a peer.
  void OnAck(NodeId node, const CountAck& ack, Instant now);
  // Returns the updates that have to be sent now, each with its receiver.
  std::vector<std::pair<NodeId, CountUpdate>> TakeUpdates(Instant now);

  // Returns the number of counts in memory, including those of zero.
  size_t size() const { return entries_.size(); }

 private:
  struct Entry {
    uint32_t count = 0;
    uint64_t version = 0;
  };
  using Entries = std::map<std::pair<SubscriptionKind, std::string>, Entry>;
  struct SentUpdate {
    uint64_t id;
    uint64_t bytes;
    Instant sent_at;
    // The version up to which the peer knows all subscriber counts once it has this update; nullopt
    // if more updates must follow. A partial update guarantees no version, because a count that has
    // changed again is sent only with its newer version, in a later update.
    std::optional<uint64_t> version = {};
  };
  struct Peer {
    // The version up to which counts have been sent, or nullopt if a new copy has to begin.
    std::optional<uint64_t> sent;
    uint64_t acked = 0;
    bool is_late = false;
    std::deque<SentUpdate> in_flight;
    uint64_t bytes_in_flight = 0;
  };
  struct Waiter {
    uint64_t version;
    Instant deadline;
    Work done;
  };

  CountUpdate NextUpdate(Peer& peer, Instant now);
  void DropZeros();

  Entries entries_;
  std::map<uint64_t, Entries::iterator> by_version_;
  // The versions of the counts that are zero, and the total size of their names by SizeOf.
  std::set<uint64_t> zeros_;
  uint64_t zero_bytes_ = 0;
  uint64_t version_ = 0;
  uint64_t last_id_;
  std::map<NodeId, Peer> peers_;
  std::deque<Waiter> waiters_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COUNT_FEED_H_
