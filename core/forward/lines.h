// What one connection asks about one object is passed on one after the other: two replicas, or a
// second attempt, could turn the order round.
#ifndef PAXOSSTORE_CORE_FORWARD_LINES_H_
#define PAXOSSTORE_CORE_FORWARD_LINES_H_

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "core/replica/request.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"

namespace paxosstore {

class Lines {
 public:
  // `begin` gets each request when it is its turn. If one fails, those behind it that have waited
  // for `timeout` are refused: else each of a long pipeline would take its time to fail.
  Lines(Clock* clock, Duration timeout, std::function<void(Request, ResultFn)> begin)
      : clock_(clock), timeout_(timeout), begin_(std::move(begin)) {}

  void Add(Request request, ResultFn done);
  // Whether it would have to stand in line.
  bool HasEarlier(const Request& request) const {
    return !lines_.empty() && lines_.contains({request.connection, request.object});
  }
  // Makes the requests with the connection and object of this one wait until the result is called.
  // REQUIRES: !HasEarlier(request).
  Work Hold(const Request& request);
  // Takes out the one with this Request::waiter. Null if it has begun, or is unknown.
  ResultFn Withdraw(const std::string& object, uint64_t waiter);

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
  // One is under way, and these come after it.
  std::map<Name, std::deque<Waiting>> lines_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_LINES_H_
