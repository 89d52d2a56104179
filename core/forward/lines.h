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

namespace paxosstore {

class Lines {
 public:
  // `begin` gets each request when it is its turn.
  explicit Lines(std::function<void(Request, ResultFn)> begin) : begin_(std::move(begin)) {}

  void Add(Request request, ResultFn done);
  // Whether it would have to stand in line.
  bool HasEarlier(const Request& request) const {
    return !lines_.empty() && lines_.contains({request.connection, request.object});
  }
  // Takes out the one with this Request::waiter. Null if it has begun, or is unknown.
  ResultFn Withdraw(const std::string& object, uint64_t waiter);

 private:
  using Name = std::pair<uint64_t, std::string>;
  void Begin(const Name& name, Request request, ResultFn done);
  void Next(const Name& name);

  std::function<void(Request, ResultFn)> begin_;
  // One is under way, and these come after it.
  std::map<Name, std::deque<std::pair<Request, ResultFn>>> lines_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_LINES_H_
