#include "core/peers/circuit_breaker.h"

#include <algorithm>

#include "core/base/planted_bug.h"

namespace paxosstore {

void CircuitBreaker::OnAnswer(NodeId node, Instant now) { replicas_[node] = {now, {}, {}}; }

void CircuitBreaker::OnFailure(NodeId node, Instant asked_at, Instant now) {
  Replica& replica = replicas_[node];
  // If the replica has answered other requests meanwhile, only this request is slow.
  if (replica.answered_at > asked_at || replica.pause != Duration()) return;
  if (PLANTED_BUG(kPassedOnToSilent)) return;
  replica.pause = kPauseLeast;
  replica.trial_at = now + replica.pause;
}

void CircuitBreaker::Arrange(Placement::Nodes& order, bool may_try, Instant now) {
  for (size_t i = 0; i < order.size(); ++i) {
    Replica& first = replicas_[order.front()];
    if (first.pause == Duration()) return;
    if (may_try && now >= first.trial_at && !PLANTED_BUG(kSilentForEver)) {
      first.pause = std::min(first.pause * 2, kPauseMost);
      first.trial_at = now + first.pause;
      return;
    }
    std::rotate(order.begin(), order.begin() + 1, order.end());
  }
}

}  // namespace paxosstore
