#include "net/server/remote_counts.h"

#include <algorithm>
#include <utility>

#include "core/model/glob.h"

namespace paxosstore::net {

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

}  // namespace paxosstore::net
