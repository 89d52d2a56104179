#include "core/forward/forwarded_request.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/forward/fetches.h"
#include "core/replica/requests/change_watch.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// A live replica gets this much time for a write, plus the transfer time, before another replica is
// asked and competes with it.
constexpr Duration kWriteTime = Milliseconds(20);
// Smaller requests cost little if they are sent twice.
constexpr auto kLargeBytes = THRESHOLD(kLargeForwardBytes, uint64_t{16} << 10);

}  // namespace

// Returns the timeout of the current attempt. A replica that timed out may just be slow, because an
// answer can be large. So the timeout grows with every pass over the replicas. It grows slowly once
// a replica has refused, because that replica may accept soon while the silent one is dead. It
// stays small enough to ask all replicas within the timeout of the request.
Duration ForwardedRequest::Timeout(Duration usual, Duration timeout) const {
  CHECK_GT(position, 0u);
  const size_t replicas = order.size();
  const size_t round = std::min((position - 1) / replicas, kDoublingsMax);
  ExponentialBackoff backoff{usual, timeout / static_cast<int64_t>(replicas + 1),
                             /*factor=*/had_setback ? 2 : 8};
  SOMETIMES_IF(had_setback && round > 0, kTimeoutGrewSlowlyAfterRefusal);
  if (PLANTED_BUG(kPatienceGrowsForEver) && round > 0) backoff.most = Seconds(86'400);
  const Duration held = query.newer_than.has_value() ? ChangeWatch::kMost : Duration();
  return backoff.At(round) + held;
}

void ForwardedRequest::Restart() {
  CHECK(in_doubt.none());
  maybe_done = false;
  query.request.id.first = true;
  query.request.id.token = 0;  // The token may have been ahead of the cluster's time.
}

bool ForwardedRequest::Extend(Instant now, Duration timeout) {
  if (extended + (now - begun) > timeout * kTimeoutsMax) return false;
  extended = extended + (now - std::exchange(begun, now));
  return true;
}

void ForwardedRequest::OnProgress(Instant now, Duration timeout) {
  if (Extend(now, timeout)) timeout_at = std::max(timeout_at, now + timeout / 4);
}

bool ForwardedRequest::IsProbed() const {
  return writes && position < order.size() && !query.request.id.first &&
         BytesOf(query.request) <= kLargeBytes && !PLANTED_BUG(kDeadTakenForBusy);
}

Duration ForwardedRequest::Await(FailureDetector& detector, Network& network, Instant now,
                                 Duration usual, Duration timeout) {
  if (now >= timeout_at) timeout_at = now + Timeout(usual, timeout);
  const bool is_probed = IsProbed();
  DECISION(query.request.object,
           "gives node {} another {} to answer attempt {} (usual: {}, probed: {})", asked,
           timeout_at - now, attempts, usual, is_probed);
  if (!is_probed) return timeout_at - now;
  SendProbe(detector, network, asked, query.request.object, usual, now);
  return std::min(timeout_at - now, detector.Timeout(asked));
}

// Returns whether to keep waiting for the replica that was asked. A large value may be in transit
// for long, and sending another copy would delay it further. Also, replicas that propose the same
// write compete with each other, and send each other its value.
bool ForwardedRequest::MayBeAtWork(const Network& network, Instant now, Duration timeout) const {
  if (now >= begun + timeout) return false;
  const Request& request = query.request;
  const Duration needs = kWriteTime + TimeToCarry(BytesOf(request));
  const Duration share = timeout / (std::ssize(order) + 1);
  // The send queue may also be long because the replica is paused.
  const bool waits_for_queue = (writes && request.id.first) ||
                               (BytesOf(request) > kLargeBytes && now - asked_at < share + needs) ||
                               PLANTED_BUG(kPassedOnBehindFullQueue);
  if (waits_for_queue && network.Underway(asked) > 0) {
    DECISION(
        request.object,
        "keeps waiting for node {} after {}: {} bytes are queued for it, and the request has {}",
        asked, now - asked_at, network.Underway(asked), BytesOf(request));
    return true;
  }
  if (!writes || !network.Connected(asked)) return false;
  if (request.id.first) {
    // No other replica can be asked. A blocking request keeps waiting rather than risk losing an
    // element.
    return request.commands[0].WaitMs().has_value() || now - begun < timeout / 2 + needs;
  }
  return now - asked_at < std::min(needs, share);
}

}  // namespace paxosstore
