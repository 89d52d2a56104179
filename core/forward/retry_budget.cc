#include "core/forward/retry_budget.h"

#include <algorithm>
#include <optional>

#include "core/base/decision.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kRetriesAtOnce = THRESHOLD(kForwardRetries, uint64_t{32});
constexpr uint64_t kServedPerRetry = 10;

}  // namespace

void RetryBudget::OnServed(NodeId replica, const ForwardedRequest& forwarded, uint64_t attempt,
                           Instant now) {
  if (forwarded.query.newer_than.has_value()) return;  // A long poll is slow on purpose.
  if (debt_ > 0) --debt_;
  Replica& state = replicas_[replica];
  state.served_at = now;
  if (attempt + 1 == forwarded.attempts) {
    state.request_time.Note(forwarded.asked_at, now);
  } else if (attempt == 0) {
    state.request_time.Note(forwarded.begun, now);
  }
}

// Returns the time for a request at the fastest replica of the object that has lately served one,
// or zero if none has.
Duration RetryBudget::FastestTime(const ForwardedRequest& forwarded, Instant now) const {
  std::optional<Duration> fastest;
  for (const NodeId node : forwarded.order) {
    const auto found = replicas_.find(node);
    if (found == replicas_.end()) continue;
    const RoundTripFilter& time = found->second.request_time;
    if (time.samples() < 2 || now - time.sampled_at() > request_timeout_) continue;
    fastest = std::min(time.estimate(), fastest.value_or(time.estimate()));
  }
  return fastest.value_or(Duration());
}

bool RetryBudget::TakeRetry(const ForwardedRequest& forwarded, Instant now) {
  // Another replica needs the other half of the request's time.
  if (now - forwarded.begun >= request_timeout_ / 2) return true;
  const Duration waited = now - forwarded.asked_at;
  // Shorter times are left to the timeout of the attempt, which is tighter but has this bound.
  const Duration needed = FastestTime(forwarded, now) * 2;
  const bool is_early = needed > kForwarderDetection.timeout_max && waited < needed;
  const auto asked = replicas_.find(forwarded.asked);
  const bool is_serving = asked != replicas_.end() && now - asked->second.served_at < waited / 2;
  if (is_early || (is_serving && debt_ / kServedPerRetry >= kRetriesAtOnce)) {
    DECISION(forwarded.query.request.object,
             "keeps waiting for node {} after {} (requests take up to {}; it serves others: {})",
             forwarded.asked, waited, needed, is_serving);
    return false;
  }
  if (is_serving) debt_ += kServedPerRetry;
  return true;
}

}  // namespace paxosstore
