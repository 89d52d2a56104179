// The state of a forwarded request, and the rules for how long to wait for a replica's answer.
#ifndef PAXOSSTORE_CORE_FORWARD_FORWARDED_REQUEST_H_
#define PAXOSSTORE_CORE_FORWARD_FORWARDED_REQUEST_H_

#include <bitset>
#include <cstddef>
#include <cstdint>

#include "core/cluster/placement.h"
#include "core/forward/probes.h"
#include "core/messages/message.h"
#include "core/peers/failure_detector.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// The retry delay and the attempt timeout of a forwarded request grow each time that all replicas
// have been tried, but at most this many times.
inline constexpr size_t kDoublingsMax = 5;

struct ForwardedRequest {
  // Returns whether this node is connected to the next replica to try.
  bool CanAskNext(const Network& network) const {
    return network.Connected(order[position % order.size()]);
  }
  FailureDetector::Service service() const {
    return writes ? FailureDetector::Service::kWrites : FailureDetector::Service::kReads;
  }
  // Returns whether the request is a write that some replica may have executed. That is ruled out
  // once every copy that was sent has been refused, even after its timeout. From kAttemptsMax
  // copies on, their numbers repeat, so a late refusal no longer identifies its copy.
  bool MayHaveActed() const {
    return writes && (in_doubt.any() || (maybe_done && attempts >= kAttemptsMax));
  }
  // Prepares to resend a write that was rejected because it is older than the object's record of
  // recent request ids. Marks the write as a first attempt (RequestId::first), which replicas
  // execute without that age check.
  // REQUIRES: no earlier attempt can have taken effect.
  void Restart();
  // Returns the timeout of the current attempt. `usual` is the normal timeout for the replica that
  // was asked. `timeout` is the timeout of the whole request.
  Duration Timeout(Duration usual, Duration timeout) const;
  // Returns whether liveness probes are sent to the replica that is handling this request, so that
  // the request fails over as soon as a probe goes unanswered. This is so for a small write that
  // may be retried elsewhere, until it has reached the last replica in `order`.
  bool IsProbed() const;
  // Returns the delay from `now` until the current attempt must be checked again: when the attempt
  // or a liveness probe times out. If IsProbed(), also probes the asked replica. `usual` is that
  // replica's normal timeout, and `timeout` is the timeout of the whole request.
  Duration Await(FailureDetector& detector, Network& network, Instant now, Duration usual,
                 Duration timeout);
  // Called when the current attempt has timed out. Returns true if the replica may still be
  // receiving or executing the request, so that waiting longer is better than failing over.
  // `timeout` is the timeout of the whole request.
  bool MayBeAtWork(const Network& network, Instant now, Duration timeout) const;

  // Restarts `timeout`, the timeout of the whole request. Returns false if the request is too old.
  bool Extend(Instant now, Duration timeout);
  // Extends the timeouts of a write whose replica has reported progress. `timeout` is the timeout
  // of the whole request.
  void OnProgress(Instant now, Duration timeout);

  ForwardQuery query;
  ResultFn done;
  // When the request began, or when a replica last reported that it is working on it. The request's
  // overall timeout counts from this time.
  Instant begun;
  // The time by which Extend has moved `begun`.
  Duration extended;
  // The membership configuration from which `order`, the list of replicas to try, was computed.
  ConfigurationId among;
  Placement::Nodes order;
  // The next replica to ask is order[position % order.size()]. The value does not wrap around, so
  // it also shows how often the whole list of replicas has been tried.
  size_t position = 0;
  uint64_t attempts = 0;
  // The replica whose answer is awaited; 0 if there is none.
  NodeId asked;
  Instant asked_at, timeout_at;
  bool writes = false;
  // True if the request is a write without a client's request id, to which this node has assigned
  // one.
  bool named_here = false;
  // True if this node has stopped waiting for a replica without learning whether it executed the
  // request: after a timeout, a broken connection, a lost answer, or the answer Outcome::kUnknown.
  bool maybe_done = false;
  // True once an attempt has failed. A replica's report that it is still working then no longer
  // extends the request's timeout, because the request might otherwise be retried forever.
  bool had_setback = false;
  // Bit i is set if attempt i (modulo kAttemptsMax) was sent and no replica has reported it as
  // refused or expired, so that it may have taken effect.
  std::bitset<kAttemptsMax> in_doubt;
  TimerId timer;

  // Checks that the request is unanswered and was sent, that it waits only for a replica of its
  // object, and that a write has an id with which it can be retried and is no long poll.
  void CheckInvariants() const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_FORWARDED_REQUEST_H_
