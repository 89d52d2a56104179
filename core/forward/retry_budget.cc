#include "core/forward/retry_budget.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kRetriesAtOnce = THRESHOLD(kForwardRetries, uint64_t{6});
constexpr uint64_t kServedPerRetry = 32;
// If requests usually take less than this, the timeout of an attempt is long enough, and is not
// extended to twice their time.
constexpr Duration kSlowRequestTime = Milliseconds(25);

}  // namespace

const RetryBudget::Record& RetryBudget::RecordOf(NodeId replica,
                                                 const ForwardedRequest& forwarded) const {
  static constexpr Record kEmpty{};
  const auto found = records_.find({replica, forwarded.service()});
  return found == records_.end() ? kEmpty : found->second;
}

void RetryBudget::OnServed(NodeId replica, const ForwardedRequest& forwarded, uint64_t attempt,
                           Instant now) {
  if (forwarded.query.newer_than.has_value()) return;  // A long poll is slow on purpose.
  const auto repeated = repeated_.find(forwarded.query.request.forward_id);
  if (repeated == repeated_.end()) {
    if (debt_ > 0) --debt_;
  } else if (repeated->second == replica) {
    debt_ = std::min(debt_ + kServedPerRetry, (kRetriesAtOnce.value() + 1) * kServedPerRetry - 1);
  } else {
    records_[{repeated->second, forwarded.service()}].overtaken = true;
  }
  Record& record = records_[{replica, forwarded.service()}];
  record.served_at = now;
  record.overtaken = false;
  if (attempt + 1 == forwarded.attempts) {
    record.request_time.Note(forwarded.asked_at, now);
  } else if (attempt == 0) {
    record.request_time.Note(forwarded.begun - forwarded.extended, now);
  }
}

void RetryBudget::OnEnd(const ForwardedRequest& forwarded) {
  if (!repeated_.empty()) repeated_.erase(forwarded.query.request.forward_id);
}

// Returns the time for a request at the fastest replica of the object that has lately served one.
// If none has, returns their shortest time without queues, which reflects the distance, or zero.
Duration RetryBudget::FastestTime(const ForwardedRequest& forwarded, Instant now) const {
  std::optional<Duration> fastest, nearest;
  for (const NodeId node : forwarded.order) {
    const Record& record = RecordOf(node, forwarded);
    const RoundTripFilter& time = record.request_time;
    if (time.samples() < 2) continue;
    nearest = std::min(time.base(), nearest.value_or(time.base()));
    if (now - *record.served_at > request_timeout_) continue;
    fastest = std::min(time.estimate(), fastest.value_or(time.estimate()));
  }
  return fastest.value_or(nearest.value_or(Duration()));
}

bool RetryBudget::HasQueue(NodeId replica, const ForwardedRequest& forwarded, size_t open,
                           Instant now) const {
  if (open < THRESHOLD(kAdmittedRequests, size_t{16}) || PLANTED_BUG(kResendsIgnoreLoad))
    return false;
  const Record& record = RecordOf(replica, forwarded);
  return record.served_at > now - request_timeout_ / 2 &&
         record.request_time.estimate() > kSlowRequestTime;
}

bool RetryBudget::MayRetry(const ForwardedRequest& forwarded, Instant now) const {
  // After `wait_max` a request is always repeated, so that the next replica has at least half of
  // the request timeout.
  const Duration wait_max =
      request_timeout_ * 7 / 15 - std::min(kForwarderDetection.timeout_max, request_timeout_ / 4);
  if (now - forwarded.begun >= wait_max) return true;
  const Duration waited = now - forwarded.asked_at;
  const Record& asked = RecordOf(forwarded.asked, forwarded);
  // A queue at any replica extends the request's time. But an attempt that takes much longer than
  // the others at its own replica is not waiting in a queue, and was probably lost.
  if (waited >= std::max(wait_max, asked.request_time.estimate() * 8)) return true;
  const Duration fastest = FastestTime(forwarded, now);
  if (fastest > kSlowRequestTime && waited < fastest * 2) return false;
  const uint64_t others = repeated_.size() - repeated_.count(forwarded.query.request.forward_id);
  if (asked.served_at > now - std::max(waited / 2, asked.request_time.estimate() * 2))
    return others + debt_ / kServedPerRetry < kRetriesAtOnce;
  // A replica with a long queue answers in waves, so a pause does not show that it has stopped.
  const bool is_between_waves = asked.request_time.estimate() > kSlowRequestTime &&
                                asked.served_at > now - request_timeout_ / 4;
  if (is_between_waves) return others < kRetriesAtOnce;
  return asked.overtaken || others < kRetriesAtOnce ||
         waited >= std::clamp(fastest * 8, request_timeout_ / 6, wait_max);
}

bool RetryBudget::TakeRetry(ForwardedRequest& forwarded, Instant now) {
  if (forwarded.query.newer_than.has_value() || PLANTED_BUG(kResendsIgnoreLoad)) return true;
  if (!MayRetry(forwarded, now)) {
    DECISION(forwarded.query.request.object,
             "keeps waiting for node {} after {} (requests take {}, and {} are being repeated)",
             forwarded.asked, now - forwarded.asked_at, FastestTime(forwarded, now),
             repeated_.size());
    forwarded.timeout_at =
        now + std::min((now - forwarded.asked_at) / 4, kForwarderDetection.timeout_max);
    return false;
  }
  repeated_.try_emplace(forwarded.query.request.forward_id, forwarded.asked);
  return true;
}

}  // namespace paxosstore
