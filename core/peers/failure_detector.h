// Decides whether a peer is dead or slow. Replicas and forwarders both use this class to choose
// whom to ask and how long to wait. It does no I/O and reads no clock: the caller reports what it
// has sent and received, and when. Only speed depends on the verdicts, so a wrong one is never
// unsafe.
//
// A machine that dies closes no connection, and a live one may wait long for its disk. One timeout
// cannot tell these two apart, so the detector answers two questions separately.
//
// 1. Is the peer alive? A *query* is a message that a live peer answers at once, without its disk.
//    Queries measure the round-trip time, and so give a tight timeout. A peer that owes an answer
//    and has sent nothing at all by the Deadline is presumed dead until its next message arrives.
// 2. Does the peer finish its work in time? A peer that was late is avoided for a pause, and then
//    gets another trial. The pause grows while the trials fail (a circuit breaker). Reads and
//    writes are judged separately, because a peer with a slow disk still reads fast.
#ifndef PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_
#define PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_

#include <array>
#include <cstdint>
#include <optional>

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/cluster/placement.h"
#include "core/peers/round_trip_filter.h"
#include "core/peers/rtt_estimator.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class FailureDetector {
 public:
  struct Options {
    // The lower and upper bounds of the time that a peer gets to answer a query. A peer whose
    // response time was never measured gets `timeout_max`.
    Duration timeout_min, timeout_max;
    // If true, a single slow answer does not raise a peer's timeout. This suits a caller whose
    // queries are rare, because the timeout would need long to come down again.
    bool ignores_stalls = false;
    // How long a peer is avoided after it was late. The time grows while the peer keeps being late.
    ExponentialBackoff pauses = {};
  };
  enum class Service : uint8_t { kReads, kWrites };

  // The delay after which an unanswered liveness probe may be repeated, in case it was lost.
  static constexpr Duration kProbeAgainAfter = Milliseconds(50);

  explicit FailureDetector(const Options& options)
      : options_(options), query_time_(options.timeout_min, options.timeout_max) {}

  // --- Is the peer alive?

  // Records that a query was sent to `peer`. A new query has a higher `id` than all earlier ones; a
  // repeated query keeps its `id`.
  void OnQuery(NodeId peer, uint64_t id, Instant now);
  // Records that `peer` owes an answer, and starts its timeout unless that is running already. Any
  // message from the peer stops the timeout.
  void ExpectAnswer(NodeId peer, Instant now);
  // Records that a message has arrived from `peer`.
  void OnMessage(NodeId peer, Instant now);
  // Records that `peer` has answered the query `id`. Call OnMessage too.
  void OnAnswer(NodeId peer, uint64_t id, Instant now);
  // Records a heartbeat from `peer`, which resets IsUnansweredSince so that the peer is queried
  // again. Unlike OnMessage, it does not stop the timeout for an outstanding answer.
  void OnHeartbeat(NodeId peer, Instant now);

  // Returns how long `peer` may take to answer a query: the 99th percentile of its response times.
  Duration Timeout(NodeId peer) const { return query_time_.For(peer); }
  // Returns the time by which `peer` must answer before it is presumed dead, allowing it no less
  // than `at_least`. Returns nullopt if the peer owes no answer.
  std::optional<Instant> Deadline(NodeId peer, Duration at_least = {}) const;
  // Returns whether an answer has been expected since before `time`, whatever else the peer has
  // sent. This detects a link that has failed only in the direction towards the peer.
  bool IsUnansweredSince(NodeId peer, Instant time) const;
  // Returns when the last message or heartbeat of `peer` arrived, or nullopt if none has.
  std::optional<Instant> LastMessage(NodeId peer) const { return Of(peer).last_message; }
  // Returns whether a liveness probe should be sent to `peer`, which is so unless the peer has just
  // sent a message or has just been probed.
  bool NeedsProbe(NodeId peer, Instant now) const;

  // Records a round trip to `peer` that the caller has measured without a query.
  void OnRoundTrip(NodeId peer, Instant sent_at, Instant now);
  const RoundTripFilter& round_trips(NodeId peer) const { return Of(peer).round_trips; }
  // Returns the measured round-trip time to `peer`. Returns nullopt if there is no measurement, or
  // if the answer to the query that is being timed was due before the time `overdue`.
  std::optional<Duration> RoundTrip(NodeId peer, Instant overdue) const;
  // Returns whether a query should be sent to `peer` to measure the round-trip time: fewer than two
  // measurements exist, and none is in progress. One begun before `overdue` counts as lost.
  bool NeedsMeasurement(NodeId peer, Instant overdue) const;
  // Returns whether `peer` has answered the query `id`, or a later one.
  bool HasAnswered(NodeId peer, uint64_t id) const { return Of(peer).answered >= id; }
  // Returns the approximate number of queries in flight: those sent after the newest one that any
  // peer has answered.
  // REQUIRES: the ids of queries are consecutive numbers.
  uint64_t backlog() const { return newest_asked_ - std::min(newest_asked_, newest_answered_); }

  // --- Does the peer finish its work in time?

  // Returns the estimator of how long each peer takes for a whole request, including disk writes
  // and waiting for a quorum.
  RttEstimator& request_time() { return request_time_; }
  // Records that `peer` has completed a read or a write (`service`) in time, so that it is no
  // longer avoided for such requests.
  void OnServed(NodeId peer, Service service, Instant now);
  // Records that `peer` was late with a read or a write (`service`). The peer is then avoided for
  // such requests for the next period of Options::pauses, or for `at_least` if that is longer, up
  // to the longest period. Does nothing while the peer is avoided already.
  void OnLate(NodeId peer, Service service, Instant now, Duration at_least = {});
  // Records that a request that was sent to `peer` at `asked_at` has timed out or was refused. The
  // peer counts as late unless it has served another request since then.
  void OnFailure(NodeId peer, Service service, Instant asked_at, Instant now);
  // Records that another node has timed out waiting for `peer`. The peer is then avoided for
  // `service` (reads or writes) for the shortest period of Options::pauses.
  void OnReportedLate(NodeId peer, Service service, Instant now);
  // Returns whether `peer` should not be used for `service` (reads or writes), because it was late
  // recently.
  bool IsAvoided(NodeId peer, Service service, Instant now) const;
  // Rotates `order`, the list of peers to try, so that it does not begin with a peer whose last
  // request of this kind was late, if possible. If `may_try` is true, such a peer stays first once
  // its period of being avoided has ended, to test whether it has recovered.
  void Arrange(Placement::Nodes& order, Service service, bool may_try, Instant now);

  // Checks that only queries that were sent are timed, and that no peer is avoided for longer than
  // Options::pauses allows.
  void CheckInvariants() const;

 private:
  struct Query {
    uint64_t id;
    Instant sent_at, last_sent_at;
  };
  struct Breaker {
    Instant served_at;
    // For how long the peer was last avoided for being late; zero if it has completed a request in
    // time since then.
    Duration pause;
    Instant until;
  };
  struct Peer {
    std::optional<Instant> last_message;
    // When the oldest query was sent that the peer has followed with no message at all; nullopt if
    // there is none. The peer's timeout counts from this time.
    std::optional<Instant> owes_since;
    Instant expected_at;
    // Since when the peer has owed an answer without sending an answer or a heartbeat; nullopt if
    // it owes none. Other messages do not reset this.
    std::optional<Instant> unanswered_since;
    // The query whose round-trip time is being measured, if any. Only one is timed at once, because
    // otherwise a single stall would count many times.
    std::optional<Query> timed;
    RoundTripFilter round_trips;
    uint64_t asked = 0;     // The id of the newest query that was sent to the peer.
    uint64_t answered = 0;  // The id of the newest query that the peer has answered.
    // The circuit breakers that avoid this peer after it was late, one for reads and one for
    // writes.
    std::array<Breaker, 2> breakers = {};
  };

  const Peer& Of(NodeId peer) const;

  const Options options_;
  RttEstimator query_time_;
  RttEstimator request_time_{Milliseconds(2), Milliseconds(200)};
  boost::container::flat_map<NodeId, Peer> peers_;
  // The highest id of a query sent to any peer, and the highest id that any peer has answered.
  // Their difference estimates the number of queries in flight.
  uint64_t newest_asked_ = 0, newest_answered_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_
