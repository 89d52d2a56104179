// Oracle "all requests end": a shard that runs answers every request within its time-out plus some
// slack.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <deque>
#include <set>
#include <string>

#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/runtime/runtime.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// Returns true if `message` asks for a further piece of a large answer to a forwarded request,
// which shows that the transfer makes progress.
bool AsksForNextPiece(const Message& message);

// Names a request in the message of a failure, as in "c3#17 for k2". Both parts may be unknown.
std::string RequestInWords(const RequestId& id, const std::string& object);

// Checks that one shard answers each request exactly once and in time. It is destroyed with the
// shard's process, because requests that a crash ends need no answer.
class RequestsEnd {
 public:
  static constexpr char kName[] = "all requests end";

  // Creates the oracle for a shard of `node`. `bound` is the longest time that a request may take.
  RequestsEnd(Judge* judge, NodeId node, Duration bound)
      : judge_(judge), node_(node), bound_(bound) {}

  // Records that a request for `object` was submitted. Returns a ticket to pass to End.
  uint64_t Begin(Instant now, std::string object = {}, RequestId id = {});
  // Records that the request with this ticket was answered. A second answer is a failure.
  void End(uint64_t ticket);
  // Extends the deadline of all open requests by `length`, for which the shard was paused.
  void Paused(Duration length) { allowance_ = allowance_ + length; }
  // Reports that the shard sends `message`. If it asks for the next piece of a large answer, the
  // time bound restarts for all objects whose requests the shard forwards: such a transfer has no
  // timeout while it makes progress, and transfers may wait for each other.
  void OnSend(const Message& message, Instant now);
  // Fails if any request is overdue.
  void Check(Instant now);
  uint64_t open() const { return open_; }

 private:
  struct Entry {
    Instant begun;
    // The total time for which the shard had been paused when the request began. Only the pauses
    // since then extend the deadline of the request.
    Duration allowance;
    std::string object = {};
    RequestId id = {};
    bool ended = false;
  };

  Judge* const judge_;
  const NodeId node_;
  const Duration bound_;
  Duration allowance_;
  Entry last_piece_;
  std::set<std::string> forwarded_;  // The objects for which the shard has forwarded a request.
  // The requests from the oldest open one on, in ticket order. The first has the ticket `first_`.
  std::deque<Entry> entries_;
  uint64_t first_ = 1;
  uint64_t open_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_
