// Forwards the requests of one connection for one object one at a time. Otherwise a retry, or the
// use of two different replicas, could reorder them.
#ifndef PAXOSSTORE_CORE_FORWARD_ORDERING_QUEUE_H_
#define PAXOSSTORE_CORE_FORWARD_ORDERING_QUEUE_H_

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "core/messages/request.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class OrderingQueue {
 public:
  // Creates a queue that calls `begin` with each request once the previous request of the same
  // connection and object has ended. If a request fails, those behind it that have waited for
  // `timeout` are refused, so that each request of a long pipeline need not time out separately.
  OrderingQueue(Clock* clock, Duration timeout, std::function<void(Request, ResultFn)> begin)
      : clock_(clock), timeout_(timeout), begin_(std::move(begin)) {}

  void Add(Request request, ResultFn done);
  // Whether the request would have to wait, because its connection already has a request for the
  // same object in flight or is held back for that object (Hold).
  bool HasEarlier(const Request& request) const {
    return !lines_.empty() && lines_.contains({request.connection, request.object});
  }
  // Holds back all requests with the connection and object of `request` until the returned function
  // is called.
  // REQUIRES: !HasEarlier(request).
  Work Hold(const Request& request);
  // Removes the queued blocking request for `object` whose Request::waiter id is `waiter`, and
  // returns its callback. Returns null if that request has already been started or is unknown.
  ResultFn Withdraw(const std::string& object, uint64_t waiter);

  // Checks that each queued request has a connection id, and that each queue is in order of
  // arrival.
  void CheckInvariants() const;

 private:
  using Name = std::pair<uint64_t, std::string>;
  struct Waiting {
    Request request;
    ResultFn done;
    Instant since;
  };
  void Begin(const Name& name, Request request, ResultFn done);
  void Next(const Name& name, bool has_failed);

  Clock* clock_;
  const Duration timeout_;
  std::function<void(Request, ResultFn)> begin_;
  // Has an entry for each pair (connection, object) that has a request in flight or is held back by
  // Hold. The value lists the later requests of that pair, oldest first.
  std::map<Name, std::deque<Waiting>> lines_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_ORDERING_QUEUE_H_
