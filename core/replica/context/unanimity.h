// Decides when a write tries the unanimous path (core/paxos/README.md). That path saves the
// prepare, but needs the votes of all three replicas. So it is tried only while all three replicas
// are expected to vote in time. Only speed depends on this class.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_UNANIMITY_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_UNANIMITY_H_

#include <optional>

#include "core/base/threshold.h"
#include "core/paxoslog/object_log.h"
#include "core/replica/context/peer_health.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class Unanimity {
 public:
  // The largest value that is proposed without a prepare to all three replicas. For a larger one a
  // prepare costs relatively little, and a resend after a late vote costs much.
  static constexpr auto kValueBytesMax = THRESHOLD(kUnanimousValueBytes, size_t{64} << 10);

  Unanimity(ShardCore* core, PeerHealth* health) : core_(core), health_(health) {}

  // Returns whether `value` should be proposed on the unanimous path, which skips the prepare but
  // needs the votes of all three replicas. It should if it is small, all replicas are healthy, and
  // this replica cannot skip the prepare anyway as the writer of the previous entry.
  bool Suits(const ObjectLog& log, const Value& value) const;
  // Returns whether all replicas of `group` are expected to vote in time.
  bool Suits(const Group& group) const;
  // Returns how long a proposal that needs all three votes waits for the third, given that the
  // first two needed `took`. This is twice the recent delay of third votes, capped at `took`, plus
  // 1 ms.
  Duration Timeout(Duration took) const;
  // Records that an attempt that needs all three votes still lacks one, `took` after it began. Such
  // attempts are then avoided for a while.
  void OnLate(const ObjectLog& log, Duration took);
  // Does the same for `count` attempts in `group` that have the votes of `voters`.
  void OnLate(const Group& group, ReplicaSet voters, size_t count, Duration took);
  // Records that a request was forwarded here instead of to `node`, presumably because `node` is
  // slow or down. Attempts that need its vote are then avoided briefly.
  void OnPassedBy(NodeId node);
  // Records that the current proposal in `log` is being resent for lack of answers. If it needs all
  // three votes, no more such proposals are made until a value of this replica is chosen.
  void OnUnanswered(const ObjectLog& log);
  // Does the same for proposals at `ballot`.
  void OnUnanswered(Ballot ballot) { unanswered_ |= ballot.IsUnanimous(); }
  // Updates the estimate of how late third votes arrive, after the newest entry of `log` was
  // chosen. `two_voted_at` is the time of the second vote, or zero if no third vote was awaited.
  void OnChosen(const ObjectLog& log, Instant two_voted_at);
  // Does the same after a value of this replica was chosen at `ballot` in `group`.
  void OnOwnChosen(const Group& group, Ballot ballot, Instant two_voted_at);

  // Checks that the measured delay between the second and the third vote is not negative.
  void CheckInvariants() const;

 private:
  bool IsPaused(NodeId node) const;
  void NoteLag(Duration lag);

  ShardCore* core_;
  PeerHealth* health_;
  // The longest recent delay between the second and the third vote. It decays over time.
  std::optional<Duration> lag_;
  Instant lag_fades_at_;
  // Set when a unanimous attempt gets no majority; disables attempts that need all three votes
  // until a value of this replica is chosen again. Otherwise a replica that can send but not
  // receive would leave its values pending everywhere, and the other replicas would have to finish
  // them.
  bool unanswered_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_UNANIMITY_H_
