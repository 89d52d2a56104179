// A circuit breaker for replicas that have timed out or refused a request. Such a replica is not
// asked first while a healthy one exists, but it may still be asked second. Now and then one
// request tries it first again, and these trials become rarer while they fail. Only speed depends
// on this class.
#ifndef PAXOSSTORE_CORE_PEERS_CIRCUIT_BREAKER_H_
#define PAXOSSTORE_CORE_PEERS_CIRCUIT_BREAKER_H_

#include <map>

#include "core/base/ids.h"
#include "core/cluster/placement.h"
#include "core/runtime/time.h"

namespace paxosstore {

class CircuitBreaker {
 public:
  // The bounds of the interval between two trials of a replica.
  static constexpr Duration kPauseLeast = Milliseconds(50), kPauseMost = Seconds(1);

  // Records that `node` has answered before any other replica was asked. This closes its breaker.
  void OnAnswer(NodeId node, Instant now);
  // The request that was sent to `node` at `asked_at` has timed out, or was refused for a reason
  // that need not hold at other replicas.
  void OnFailure(NodeId node, Instant asked_at, Instant now);
  // Rotates `order` until it begins with a replica whose breaker is closed, if there is one. If
  // `may_try` is set, a replica that is due for a trial may stay first, and this request is its
  // trial.
  void Arrange(Placement::Nodes& order, bool may_try, Instant now);

 private:
  struct Replica {
    Instant answered_at;
    Duration pause;  // interval between trials; zero while the breaker is closed
    Instant trial_at;
  };
  std::map<NodeId, Replica> replicas_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_CIRCUIT_BREAKER_H_
