// Oracle "all requests end": a shard that runs answers every request within its time-out plus some
// slack.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_

#include <cstdint>
#include <deque>
#include <set>
#include <string>

#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/runtime/time.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

// Returns true if the sender has received a piece of a large answer, and asks for the next one.
bool AsksForNextPiece(const Message& message);

// The requests of one incarnation of one shard. It is destroyed with the incarnation: requests that
// a crash ends need no answer.
class RequestsEnd {
 public:
  static constexpr char kName[] = "all requests end";

  // `bound` is the longest time that a request may take.
  RequestsEnd(Judge* judge, NodeId node, Duration bound)
      : judge_(judge), node_(node), bound_(bound) {}

  // A request for `object` was submitted. Returns its ticket.
  uint64_t Begin(Instant now, std::string object = {});
  // The callback of the request ran. A second call is a failure.
  void End(uint64_t ticket);
  // The shard was paused for this long.
  void Paused(Duration length) { allowance_ = allowance_ + length; }
  // The shard sends `message`. The transfer of a large answer has no time-out as long as it makes
  // progress, and the transfers of a shard may wait for each other. So each piece restarts the
  // bound for the objects whose requests the shard forwards.
  void OnSend(const Message& message, Instant now);
  // Fails if any request is overdue.
  void Check(Instant now);
  uint64_t open() const { return open_; }

 private:
  struct Entry {
    Instant begun;
    Duration allowance;  // The value of `allowance_` at `begun`.
    std::string object = {};
    bool ended = false;
  };

  Judge* const judge_;
  const NodeId node_;
  const Duration bound_;
  Duration allowance_;
  Entry last_piece_;
  std::set<std::string> forwarded_;  // The objects for which the shard has forwarded a request.
  std::deque<Entry> entries_;        // The first element has the ticket `first_`.
  uint64_t first_ = 1;
  uint64_t open_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REQUESTS_END_H_
