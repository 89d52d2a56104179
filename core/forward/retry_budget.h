// Decides whether a forwarded request that is late at a live replica is repeated at another one. If
// all replicas are far away or busy, a repetition gains nothing and adds to their load. So the
// request keeps waiting in two cases:
//
//   - No replica of its object has lately answered in less than half of the time that has passed.
//   - The replica is serving other requests, and the budget for repetitions is used up. Each
//     served request adds a tenth of a repetition to the budget.
#ifndef PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_
#define PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_

#include <cstdint>

#include "boost/container/flat_map.hpp"
#include "core/forward/forwarded_request.h"
#include "core/peers/round_trip_filter.h"

namespace paxosstore {

class RetryBudget {
 public:
  explicit RetryBudget(Duration request_timeout) : request_timeout_(request_timeout) {}

  // Records that `replica` has served the attempt number `attempt` of `forwarded`, counted from 0.
  void OnServed(NodeId replica, const ForwardedRequest& forwarded, uint64_t attempt, Instant now);
  // Returns whether the current attempt of `forwarded`, which has timed out, may be given up. If
  // so, charges the budget.
  bool TakeRetry(const ForwardedRequest& forwarded, Instant now);

 private:
  struct Replica {
    RoundTripFilter request_time;
    Instant served_at;
  };
  Duration FastestTime(const ForwardedRequest& forwarded, Instant now) const;

  const Duration request_timeout_;
  boost::container::flat_map<NodeId, Replica> replicas_;
  // The number of requests that have to be served until the budget is full again.
  uint64_t debt_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_
