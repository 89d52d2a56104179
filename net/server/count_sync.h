// Gives every node a copy of the subscriber counts of all nodes that it is connected to.
//
// PUBLISH and PUBSUB count from these copies, so they never wait for another node. SUBSCRIBE and
// UNSUBSCRIBE wait instead, for a bounded time, until the peers have updated their copies.
// docs/OPERATIONS.md states what clients can rely on.
//
// Two nodes have one connection in each direction, and a message is lost only if its connection
// breaks. A node whose connection comes up therefore sends a new copy, because updates may have
// been lost. It also asks for a new copy, because it dropped the old one with the connection.
#ifndef PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_
#define PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_

#include <array>
#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "core/base/ids.h"
#include "core/base/threshold.h"
#include "core/runtime/runtime.h"
#include "core/wire/relay_message.h"
#include "net/server/core.h"
#include "net/server/outbox.h"

namespace paxosstore::net {

// The subscriber counts of this node, and how much of them each connected peer knows. This is the
// sending side of count_sync.h. It does no I/O and reads no clock.
//
// Each change gives its count the next version number, and a peer is sent the counts in the order
// of their versions. So there is no queue of changes that could grow: a peer that is behind gets
// only the latest count of each name, and a new peer begins at version 0.
//
// A peer is *late* if it has not acknowledged a change within kWaitMax. Nothing waits for a late
// peer until it has acknowledged a complete update within that time.
class CountFeed {
 public:
  static constexpr Duration kWaitMax = Outbox::kStalledAfter;
  // The approximate limits on one update, and on the unacknowledged updates of one peer. Consensus
  // messages share the connection, and must not wait long behind them.
  static constexpr auto kUpdateBytes = THRESHOLD(kCountUpdateBytes, uint64_t{64} << 10);
  static constexpr auto kWindowBytes = THRESHOLD(kCountWindowBytes, uint64_t{256} << 10);
  // A count of zero is kept until it has been sent to all peers. If such counts exceed this size,
  // they are not kept for late peers, which get a new copy instead.
  static constexpr auto kZeroBytesMax = THRESHOLD(kZeroCountBytes, uint64_t{1} << 20);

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

// This node's copies of the subscriber counts of its connected peers. This is the receiving side of
// count_sync.h. It does no I/O.
class RemoteCounts {
 public:
  // Accepts updates from `node`, beginning with the next one that starts a copy.
  void AddPeer(NodeId node) { peers_[node] = Peer(); }
  void RemovePeer(NodeId node) { peers_.erase(node); }
  // Applies `update`. Returns false if `node` is no peer, or if the beginning of the copy is
  // missing.
  bool Apply(NodeId node, const CountUpdate& update);
  // Returns whether a complete copy has arrived from every peer.
  bool HasAllCopies() const;

  // Returns the number of subscriptions to exactly `name` at all peers.
  int64_t Subscribers(SubscriptionKind kind, std::string_view name) const;
  // Returns how often the peers deliver a message on `channel`. Unlike Subscribers, this includes
  // the matching patterns if `kind` is kChannel.
  int64_t Receivers(SubscriptionKind kind, std::string_view channel) const;
  // Adds the names that have subscribers at any peer to `names`.
  void CollectNames(SubscriptionKind kind, std::set<std::string>& names) const;

 private:
  using Counts = absl::btree_map<std::string, uint32_t, std::less<>>;
  using Copy = std::array<Counts, kSubscriptionKinds>;
  struct Peer {
    const Counts& Of(SubscriptionKind kind) const { return current[static_cast<size_t>(kind)]; }

    Copy current;
    bool has_copy = false;
    // A new copy replaces `current` only when it is complete, so that no count drops meanwhile.
    std::optional<Copy> arriving;
  };

  std::map<NodeId, Peer> peers_;
};

class CountSync {
 public:
  using SendFn = std::function<void(NodeId to, const RelayMessage& message)>;

  // `first` is the state of the server's first event loop, and must outlive this object.
  CountSync(ServerCore* first, SendFn send);
  ~CountSync();
  CountSync(const CountSync&) = delete;
  CountSync& operator=(const CountSync&) = delete;

  // --- Any loop may call these three methods.

  // Tells the peers that each of `names` has gained (`delta` is 1) or lost (-1) a subscriber on the
  // calling loop, whose state is `here`. Unless `done` is null, it runs on that loop when the
  // healthy peers know this, after CountFeed::kWaitMax at the latest, and never inside the call.
  void Announce(ServerCore& here, SubscriptionKind kind, std::vector<std::string> names, int delta,
                Work done);
  // Returns the total size of the subscriptions of this node's clients, by CountFeed::SizeOf.
  uint64_t local_bytes() const { return local_bytes_; }
  Locked<RemoteCounts>& remote() { return remote_; }

  // --- The relay calls these methods on the first loop.

  // REQUIRES: `node` speaks kProtocolOfCounts.
  void OnConnected(NodeId node);
  void OnDisconnected(NodeId node);
  void OnUpdate(NodeId node, const CountUpdate& update);
  void OnAck(NodeId node, const CountAck& ack);

 private:
  void ScheduleFlush();
  void Flush();

  ServerCore& core_;
  const SendFn send_;
  CountFeed feed_;
  Locked<RemoteCounts> remote_;
  std::atomic<uint64_t> local_bytes_ = 0;
  TimerId timer_;
  // Whether `timer_` is set to run Flush without delay.
  bool flush_is_due_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COUNT_SYNC_H_
