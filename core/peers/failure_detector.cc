#include "core/peers/failure_detector.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

size_t Index(FailureDetector::Service service) { return static_cast<size_t>(service); }

}  // namespace

const FailureDetector::Peer& FailureDetector::Of(NodeId peer) const {
  static constexpr Peer kUnknown{};
  const auto found = peers_.find(peer);
  return found == peers_.end() ? kUnknown : found->second;
}

// --- Is the peer alive?

void FailureDetector::OnQuery(NodeId peer, uint64_t id, Instant now) {
  if (id > newest_asked_ && backlog() == 0) newest_answered_ = id - 1;
  newest_asked_ = std::max(newest_asked_, id);
  Peer& state = peers_[peer];
  if (id > state.asked) {
    state.asked = id;
    if (!state.timed.has_value()) state.timed = {id, now, now};
  } else if (state.timed.has_value() && state.timed->id == id) {
    state.timed->last_sent_at = now;
  }
}

void FailureDetector::ExpectAnswer(NodeId peer, Instant now) {
  Peer& state = peers_[peer];
  state.expected_at = now;
  if (!state.owes_since.has_value()) state.owes_since = now;
  if (!state.unanswered_since.has_value()) state.unanswered_since = now;
}

void FailureDetector::OnMessage(NodeId peer, Instant now) {
  Peer& state = peers_[peer];
  state.last_message = now;
  state.owes_since.reset();
}

void FailureDetector::OnAnswer(NodeId peer, uint64_t id, Instant now) {
  newest_answered_ = std::max(newest_answered_, id);
  Peer& state = peers_[peer];
  state.unanswered_since.reset();
  state.answered = std::max(state.answered, id);
  if (!state.timed.has_value() || id < state.timed->id) return;
  const Query timed = *std::exchange(state.timed, std::nullopt);
  if (id != timed.id) return;  // The timed query or its answer was lost.
  Duration took = now - timed.sent_at;
  RoundTripFilter& trips = state.round_trips;
  const Duration before = trips.samples() == 0 ? options_.timeout_max : trips.newest();
  // The answer to a repeated query may belong to any copy (Karn's rule). The sample counts only if
  // that makes little difference, because losses would otherwise look like distance.
  if (now - timed.last_sent_at >= took / 2) trips.Note(timed.sent_at, now);
  if (options_.ignores_stalls) {
    // The minimum of two round-trip times hardly varies, so a margin is added for the timeout.
    took = std::min(took, before);
    took = took + std::min(took, options_.timeout_min) / 2;
  }
  query_time_.Note(peer, took);
}

void FailureDetector::OnHeartbeat(NodeId peer, Instant now) {
  Peer& state = peers_[peer];
  state.last_message = now;
  state.unanswered_since.reset();
}

std::optional<Instant> FailureDetector::Deadline(NodeId peer, Duration at_least) const {
  const std::optional<Instant>& since = Of(peer).owes_since;
  if (!since.has_value()) return std::nullopt;
  return *since + std::max(Timeout(peer), at_least);
}

bool FailureDetector::IsUnansweredSince(NodeId peer, Instant time) const {
  return Of(peer).unanswered_since.value_or(time) < time;
}

bool FailureDetector::NeedsProbe(NodeId peer, Instant now) const {
  const Peer& state = Of(peer);
  if (state.owes_since.has_value())
    return now - state.expected_at >= kProbeAgainAfter && !PLANTED_BUG(kProbedOnce);
  return !state.last_message.has_value() || now - *state.last_message >= options_.timeout_min / 2;
}

void FailureDetector::OnRoundTrip(NodeId peer, Instant sent_at, Instant now) {
  Peer& state = peers_[peer];
  state.round_trips.Note(sent_at, now);
  // A query that is much older than this exchange was lost.
  if (state.timed.has_value() && sent_at - state.timed->sent_at > now - sent_at)
    state.timed.reset();
}

std::optional<Duration> FailureDetector::RoundTrip(NodeId peer, Instant overdue) const {
  const Peer& state = Of(peer);
  if (state.round_trips.samples() == 0) return std::nullopt;
  const Duration trip = state.round_trips.estimate();
  if (state.timed.has_value() && state.timed->sent_at + trip < overdue) return std::nullopt;
  return trip;
}

bool FailureDetector::NeedsMeasurement(NodeId peer, Instant overdue) const {
  const Peer& state = Of(peer);
  return state.round_trips.samples() < 2 &&
         (!state.timed.has_value() || state.timed->sent_at < overdue);
}

// --- Does the peer finish its work in time?

void FailureDetector::OnServed(NodeId peer, Service service, Instant now) {
  peers_[peer].breakers[Index(service)] = {now, {}, {}};
}

void FailureDetector::OnLate(NodeId peer, Service service, Instant now, Duration at_least) {
  Breaker& breaker = peers_[peer].breakers[Index(service)];
  if (now < breaker.until) return;
  const ExponentialBackoff& pauses = options_.pauses;
  breaker.pause = std::clamp(at_least, pauses.After(breaker.pause), pauses.most);
  breaker.until = now + breaker.pause;
  DECISION(kWholeNode, "avoids node {} for {}: it has not served a request in time", peer,
           breaker.pause);
}

void FailureDetector::OnFailure(NodeId peer, Service service, Instant asked_at, Instant now) {
  // If the peer was late before, this request was a trial, and Arrange has already begun the
  // circuit breaker's next pause.
  const Breaker& breaker = Of(peer).breakers[Index(service)];
  DECISION(kWholeNode, "notes that node {} has failed a request of {} (last served: {}, pause: {})",
           peer, asked_at, breaker.served_at, breaker.pause);
  if (breaker.served_at > asked_at || breaker.pause != Duration()) return;
  if (!PLANTED_BUG(kPassedOnToSilent)) OnLate(peer, service, now);
}

void FailureDetector::OnReportedLate(NodeId peer, Service service, Instant now) {
  Instant& until = peers_[peer].breakers[Index(service)].until;
  until = std::max(until, now + options_.pauses.first);
  DECISION(kWholeNode, "avoids node {} until {}: another node found it late", peer, until);
}

bool FailureDetector::IsAvoided(NodeId peer, Service service, Instant now) const {
  return now < Of(peer).breakers[Index(service)].until;
}

void FailureDetector::Arrange(Placement::Nodes& order, Service service, bool may_try, Instant now) {
  for (size_t i = 0; i < order.size(); ++i) {
    const NodeId first = order.front();
    if (Of(first).breakers[Index(service)].pause == Duration()) return;
    // A trial counts as failed until the peer has served it, so that only one request is at risk.
    if (may_try && !IsAvoided(first, service, now) && !PLANTED_BUG(kSilentForEver))
      return OnLate(first, service, now);
    DECISION(kWholeNode,
             "asks node {} last: it is avoided until {} (this request could try it: {})", first,
             Of(first).breakers[Index(service)].until, may_try);
    std::rotate(order.begin(), order.begin() + 1, order.end());
  }
}

void FailureDetector::CheckInvariants() const {
  for (const auto& [peer, state] : peers_) {
    if (state.timed.has_value()) CHECK_LE(state.timed->id, newest_asked_);
    if (state.owes_since.has_value()) CHECK_LE(*state.owes_since, state.expected_at);
    for (const Breaker& breaker : state.breakers) CHECK_LE(breaker.pause, options_.pauses.most);
  }
}

}  // namespace paxosstore
