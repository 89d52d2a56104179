// How far the other replicas are: the round trip of a question that needs no disk. It is timed for
// one question at a time, since with many under way the next answer says nothing about distance.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_DISTANCES_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_DISTANCES_H_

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
  // `round` grows from question to question.
  void Ask(NodeId whom, uint64_t round, Instant now) {
    if (round > newest_asked_ && backlog() == 0) newest_answered_ = round - 1;
    newest_asked_ = std::max(newest_asked_, round);
    std::optional<Question>& timed = peers_[whom].timed;
    if (!timed.has_value()) timed = {round, now};
  }

  // Records that `from` has answered the read query numbered `round`. Only one query to each peer
  // is timed at once. Returns the round-trip time if this was that query, and nullopt otherwise.
  std::optional<Duration> HearAnswer(NodeId from, uint64_t round, Instant now) {
    newest_answered_ = std::max(newest_answered_, round);
    Peer& peer = peers_[from];
    peer.answered = std::max(peer.answered, round);
    if (!peer.timed.has_value() || round < peer.timed->round) return std::nullopt;
    const Question timed = *std::exchange(peer.timed, std::nullopt);
    if (round != timed.round) return std::nullopt;
    return peer.took[peer.answers++ % peer.took.size()] = now - timed.at;
  }

  // Nothing if it is not known, or if the node owes an answer to a question from before `overdue`.
  std::optional<Duration> To(NodeId node, Instant overdue) const {
    const auto found = peers_.find(node);
    if (found == peers_.end() || found->second.answers == 0) return std::nullopt;
    const Peer& peer = found->second;
    if (peer.timed.has_value() && peer.timed->at < overdue) return std::nullopt;
    return std::ranges::min(peer.took);
  }

  // The node has answered the question of this round, or a later one.
  bool HasAnswered(NodeId node, uint64_t round) const {
    const auto found = peers_.find(node);
    return found != peers_.end() && found->second.answered >= round;
  }

  // About how many questions were asked after the newest one that anybody has answered.
  uint64_t backlog() const { return newest_asked_ - std::min(newest_asked_, newest_answered_); }

  // Too few answers were timed, and no question from after `overdue` is under way.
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
    std::array<Duration, 2> took = {};  // the shorter one counts: a pause is no distance
    size_t answers = 0;
    uint64_t answered = 0;  // the newest round
  };
  boost::container::flat_map<NodeId, Peer> peers_;
  uint64_t newest_asked_ = 0, newest_answered_ = 0;  // rounds
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_DISTANCES_H_
