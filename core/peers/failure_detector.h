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
// gets
//    another trial. The pause grows while the trials fail (a circuit breaker). Reads and writes are
//    judged separately, because a peer with a slow disk still reads fast.
#ifndef PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_
#define PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_

#include <array>
#include <cstdint>
#include <optional>

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/cluster/placement.h"
#include "core/peers/rtt_estimator.h"
#include "core/runtime/backoff.h"
#include "core/runtime/time.h"

namespace paxosstore {

class FailureDetector {
 public:
  struct Options {
    // The bounds of the timeout for a query. A peer that was never timed gets `timeout_max`.
    Duration timeout_min, timeout_max;
    // Whether a single slow answer leaves the timeout unchanged. This suits a caller whose queries
    // are rare, because it would need long to forget a stall.
    bool ignores_stalls = false;
    // How long a peer is avoided after it was late.
    ExponentialBackoff pauses = {};
  };
  enum class Service : uint8_t { kReads, kWrites };

  // An unanswered probe may be repeated after this time, because it may have been lost.
  static constexpr Duration kProbeAgainAfter = Milliseconds(50);

  explicit FailureDetector(const Options& options)
      : options_(options), query_time_(options.timeout_min, options.timeout_max) {}

  // --- Is the peer alive?

  // Records that a query was sent to `peer`. A new query has a higher `id` than all earlier ones; a
  // repeated query keeps its `id`.
  void OnQuery(NodeId peer, uint64_t id, Instant now);
  // Starts the timeout of `peer`, unless it is running. Any message from the peer stops it.
  void ExpectAnswer(NodeId peer, Instant now);
  // Records that a message has arrived from `peer`.
  void OnMessage(NodeId peer, Instant now);
  // Records that `peer` has answered the query `id`. Call OnMessage too.
  void OnAnswer(NodeId peer, uint64_t id, Instant now);
  // Records a heartbeat of `peer`. It does not stop the timeout, but the peer no longer counts as
  // unreachable in the sense of IsUnansweredSince, and so is asked again.
  void OnHeartbeat(NodeId peer, Instant now);

  // Returns how long `peer` may take to answer a query: the 99th percentile of its answers.
  Duration Timeout(NodeId peer) const { return query_time_.For(peer); }
  // Returns when the timeout of `peer` expires, which lasts `at_least` this long. Returns nullopt
  // if the timeout is not running.
  std::optional<Instant> Deadline(NodeId peer, Duration at_least = {}) const;
  // Returns whether an answer has been expected since before `time`, whatever else the peer has
  // sent. This detects a link that has failed only in the direction towards the peer.
  bool IsUnansweredSince(NodeId peer, Instant time) const;
  // Returns when the last message or heartbeat of `peer` arrived, or nullopt if none has.
  std::optional<Instant> LastMessage(NodeId peer) const { return Of(peer).last_message; }
  // Returns whether a query would show anything new about whether `peer` is alive: the peer has not
  // just sent a message, and has not just been asked.
  bool NeedsProbe(NodeId peer, Instant now) const;

  // Returns the round-trip time to `peer`. Returns nullopt if it is unknown, or if the query that
  // is being timed was sent before `overdue`.
  std::optional<Duration> RoundTrip(NodeId peer, Instant overdue) const;
  // Returns whether too few answers of `peer` were timed for RoundTrip, and no query that was sent
  // since `overdue` is being timed.
  bool NeedsMeasurement(NodeId peer, Instant overdue) const;
  // Returns whether `peer` has answered the query `id`, or a later one.
  bool HasAnswered(NodeId peer, uint64_t id) const { return Of(peer).answered >= id; }
  // Returns about how many queries were sent after the newest one that any peer has answered.
  // REQUIRES: the ids of queries are consecutive numbers.
  uint64_t backlog() const { return newest_asked_ - std::min(newest_asked_, newest_answered_); }

  // --- Does the peer finish its work in time?

  // Estimates how long each peer takes for a whole request, including its disk and its quorum.
  RttEstimator& request_time() { return request_time_; }
  // Records that `peer` has done its work in time. The peer is no longer avoided.
  void OnServed(NodeId peer, Service service, Instant now);
  // Records that `peer` is late. The peer is avoided for the next pause, which lasts `at_least`
  // this long within the bounds. One stall makes much work late, so a running pause is not
  // extended.
  void OnLate(NodeId peer, Service service, Instant now, Duration at_least = {});
  // Records that a request that was sent to `peer` at `asked_at` has timed out or was refused. The
  // peer counts as late unless it has served another request since then.
  void OnFailure(NodeId peer, Service service, Instant asked_at, Instant now);
  // Records that another node has found `peer` late. The peer is avoided for the shortest pause.
  void OnReportedLate(NodeId peer, Service service, Instant now);
  // Returns whether the pause after the peer was late is still running.
  bool IsAvoided(NodeId peer, Service service, Instant now) const;
  // Rotates `order` until it begins with a peer that has not been late since it last served, if
  // there is one. If `may_try` is set, a peer whose pause has ended may stay first, as its trial.
  void Arrange(Placement::Nodes& order, Service service, bool may_try, Instant now);

  // Checks that only queries that were sent are timed, and that pauses are within their bounds.
  void CheckInvariants() const;

 private:
  struct Query {
    uint64_t id;
    Instant sent_at;
  };
  struct Breaker {
    Instant served_at;
    Duration pause;  // The length of the last pause; zero if the peer has served since.
    Instant until;
  };
  struct Peer {
    std::optional<Instant> last_message;
    // When an answer was first and last expected since the last message of the peer.
    std::optional<Instant> owes_since;
    Instant expected_at;
    // When an answer was first expected since the last answer or heartbeat of the peer.
    std::optional<Instant> unanswered_since;
    // Only one query is timed at once. With many in flight, the time to the next answer would say
    // nothing about distance, and one stall would count many times.
    std::optional<Query> timed;
    // The last two round-trip times, newest first. The shorter one counts, so that a stall is not
    // mistaken for distance.
    std::array<Duration, 2> round_trips = {};
    size_t measurements = 0;
    uint64_t answered = 0;                 // The id of the newest query that the peer has answered.
    std::array<Breaker, 2> breakers = {};  // Indexed by Service.
  };

  const Peer& Of(NodeId peer) const;

  const Options options_;
  RttEstimator query_time_;
  RttEstimator request_time_{Milliseconds(2), Milliseconds(200)};
  boost::container::flat_map<NodeId, Peer> peers_;
  // The ids of the newest query to any peer, and of the newest one that counts as answered.
  uint64_t newest_asked_ = 0, newest_answered_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_FAILURE_DETECTOR_H_
