// A circuit breaker for replicas that have timed out or refused a request. They are asked last, so
// that later requests lose no time there. Now and then one request tries such a replica first
// again, and these trials become rarer while they fail. Only speed depends on this class.
#ifndef PAXOSSTORE_CORE_FORWARD_LEFT_OUT_H_
#define PAXOSSTORE_CORE_FORWARD_LEFT_OUT_H_

#include <map>

#include "core/base/ids.h"
#include "core/replica/group/placement.h"
#include "core/runtime/time.h"

namespace paxosstore {

class LeftOut {
 public:
  // Between two trials.
  static constexpr Duration kPauseLeast = Milliseconds(50), kPauseMost = Seconds(1);

  // It has answered before anybody else was asked.
  void OnAnswer(NodeId node, Instant now);
  // The request that was sent to `node` at `asked_at` has timed out, or was refused for a reason
  // that need not hold at other replicas.
  void OnFailure(NodeId node, Instant asked_at, Instant now);
  // Moves those that are left out to the end. `may_try`: the request can be the trial of one.
  void Arrange(Placement::Nodes& order, bool may_try, Instant now);

 private:
  struct Replica {
    Instant answered_at;
    Duration pause;  // zero: it is not left out
    Instant trial_at;
  };
  std::map<NodeId, Replica> replicas_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_LEFT_OUT_H_
