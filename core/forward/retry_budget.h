// Decides whether a forwarded request that has timed out at one replica is repeated at another. If
// all replicas are far away or busy, a repetition gains nothing and adds to their load.
//
//   the replica that was asked                   the request is repeated
//   is about as fast as the fastest one          after twice their usual time
//   is serving other requests                    within a budget, which served requests refill
//   has served nothing lately                    if few others are being repeated, or if a
//                                                repetition has already overtaken that replica
#ifndef PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_
#define PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "boost/container/flat_map.hpp"
#include "core/forward/forwarded_request.h"
#include "core/peers/round_trip_filter.h"

namespace paxosstore {

class RetryBudget {
 public:
  explicit RetryBudget(Duration request_timeout) : request_timeout_(request_timeout) {}

  // Records that `replica` has served the attempt number `attempt` of `forwarded`, counted from 0.
  void OnServed(NodeId replica, const ForwardedRequest& forwarded, uint64_t attempt, Instant now);
  // Records that `forwarded` has ended, with any outcome.
  void OnEnd(const ForwardedRequest& forwarded);
  // Returns whether `replica` seems to be working through a long queue of requests like
  // `forwarded`. `open` is the number of all forwarded requests.
  bool HasQueue(NodeId replica, const ForwardedRequest& forwarded, size_t open, Instant now) const;
  // Returns whether the current attempt of `forwarded`, which has timed out, may be given up. If
  // so, charges the budget, and otherwise postpones the timeout.
  bool TakeRetry(ForwardedRequest& forwarded, Instant now);

 private:
  // How one replica has served either reads or writes.
  struct Record {
    RoundTripFilter request_time;
    std::optional<Instant> served_at;
    // True if, since `served_at`, another replica has served a request that this one got first.
    bool overtaken = false;
  };
  const Record& RecordOf(NodeId replica, const ForwardedRequest& forwarded) const;
  Duration FastestTime(const ForwardedRequest& forwarded, Instant now) const;
  bool MayRetry(const ForwardedRequest& forwarded, Instant now) const;

  const Duration request_timeout_;
  boost::container::flat_map<std::pair<NodeId, FailureDetector::Service>, Record> records_;
  // The open requests that were repeated, by Request::forward_id, with the replica that was late.
  std::map<uint64_t, NodeId> repeated_;
  // The number of requests that have to be served to make up for the needless repetitions.
  uint64_t debt_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_RETRY_BUDGET_H_
