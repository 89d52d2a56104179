// This node's copies of the subscriber counts of its connected peers. This is the receiving side of
// count_sync.h. It does no I/O.
#ifndef PAXOSSTORE_NET_SERVER_REMOTE_COUNTS_H_
#define PAXOSSTORE_NET_SERVER_REMOTE_COUNTS_H_

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "absl/container/btree_map.h"
#include "core/base/ids.h"
#include "core/wire/relay_message.h"

namespace paxosstore::net {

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

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REMOTE_COUNTS_H_
