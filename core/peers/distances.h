// Measures the distance to the other replicas as the round-trip time of a query that needs no disk.
// Only one query per peer is timed at once, because with many queries in flight the time to the
// next answer says nothing about distance.
#ifndef PAXOSSTORE_CORE_PEERS_DISTANCES_H_
#define PAXOSSTORE_CORE_PEERS_DISTANCES_H_

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <utility>

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/runtime/time.h"

namespace paxosstore {

class Distances {
 public:
  // Records that a query was sent to `whom`. `round` increases from query to query.
  void Ask(NodeId whom, uint64_t round, Instant now) {
    if (round > newest_asked_ && backlog() == 0) newest_answered_ = round - 1;
    newest_asked_ = std::max(newest_asked_, round);
    std::optional<Question>& timed = peers_[whom].timed;
    if (!timed.has_value()) timed = {round, now};
  }

  // Records that `from` has answered the read query numbered `round`. Only one query to each peer
  // is timed at once. Returns the round-trip time if this was that query, and nullopt otherwise.
  std::optional<Duration> ReceiveAnswer(NodeId from, uint64_t round, Instant now) {
    newest_answered_ = std::max(newest_answered_, round);
    Peer& peer = peers_[from];
    peer.answered = std::max(peer.answered, round);
    if (!peer.timed.has_value() || round < peer.timed->round) return std::nullopt;
    const Question timed = *std::exchange(peer.timed, std::nullopt);
    if (round != timed.round) return std::nullopt;
    return peer.took[peer.answers++ % peer.took.size()] = now - timed.at;
  }

  // Returns the round-trip time to `node`. Returns nullopt if it is unknown, or if the timed query
  // to the node was sent before `overdue` and is still unanswered.
  std::optional<Duration> To(NodeId node, Instant overdue) const {
    const auto found = peers_.find(node);
    if (found == peers_.end() || found->second.answers == 0) return std::nullopt;
    const Peer& peer = found->second;
    if (peer.timed.has_value() && peer.timed->at < overdue) return std::nullopt;
    return std::ranges::min(peer.took);
  }

  // Returns whether the node has answered the query of this round, or a later one.
  bool HasAnswered(NodeId node, uint64_t round) const {
    const auto found = peers_.find(node);
    return found != peers_.end() && found->second.answered >= round;
  }

  // Returns roughly how many queries were sent after the newest one that any peer has answered.
  uint64_t backlog() const { return newest_asked_ - std::min(newest_asked_, newest_answered_); }

  // Returns whether the node should be sent a query to measure its distance: too few answers were
  // timed, and no timed query sent since `overdue` is in flight.
  bool NeedsQuestion(NodeId node, Instant overdue) const {
    const auto found = peers_.find(node);
    if (found == peers_.end()) return true;
    const Peer& peer = found->second;
    return peer.answers < peer.took.size() && (!peer.timed.has_value() || peer.timed->at < overdue);
  }

 private:
  struct Question {
    uint64_t round;
    Instant at;
  };
  struct Peer {
    std::optional<Question> timed;
    // The last two round-trip times. The shorter one is used, so that a stall is not mistaken for
    // distance.
    std::array<Duration, 2> took = {};
    size_t answers = 0;
    uint64_t answered = 0;  // the newest round that the peer has answered
  };
  boost::container::flat_map<NodeId, Peer> peers_;
  // The number of the newest question to any peer, and of the newest one that counts as answered.
  uint64_t newest_asked_ = 0, newest_answered_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_DISTANCES_H_
