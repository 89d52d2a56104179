// Lets a node handle at most one copy of each forwarded write, although the network may duplicate
// messages. Without it, a refusal would say nothing about the next copy of the same message.
//
// This is an anti-replay window as in IPsec (RFC 4303, section 3.4.3). Each message has a ticket
// with a serial number. The numbers that were seen are in memory only, so the ticket also names a
// session, which ends with the process. A sender learns the session from the reply to its first
// write, which it then sends again: one more round trip for each new connection. It asks the other
// replicas for their sessions at the same time, so that a failover does not pay for that.
#ifndef PAXOSSTORE_CORE_FORWARD_REPLAY_GUARD_H_
#define PAXOSSTORE_CORE_FORWARD_REPLAY_GUARD_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>

#include "core/replica/message.h"
#include "core/runtime/random.h"

namespace paxosstore {

// The side of the receiver.
class ReplayGuard {
 public:
  using Ticket = ForwardQuery::Ticket;
  // For each sender. If there are more gaps, the messages of the oldest one count as lost.
  static constexpr size_t kGapsMax = 256;

  // `random` must outlive this.
  explicit ReplayGuard(Random* random) : random_(random) {}

  bool IsOfThisSession(const Ticket& ticket) const;
  // The session, and a serial number above all that an earlier process of `sender` can have used.
  Ticket Issue(NodeId sender);
  // Returns true at most once for each sender and serial number.
  [[nodiscard]] bool Admit(NodeId sender, uint64_t serial);

 private:
  struct Seen {
    uint64_t highest = 0;
    std::map<uint64_t, uint64_t> gaps;  // ranges of unseen numbers below it: the first by the last
  };

  Random* const random_;
  uint64_t session_ = 0;  // drawn by the first Issue
  std::map<NodeId, Seen> seen_;
};

// The side of the sender.
class Tickets {
 public:
  using Ticket = ForwardQuery::Ticket;

  // The ticket for the query with this ForwardQuery::round.
  Ticket Next(NodeId to, uint64_t round);
  // `from` has answered the query of this round with ForwardReply::ticket.
  void Learn(NodeId from, uint64_t round, const Ticket& issued);
  // The node may come back as another process.
  void OnBreak(NodeId node);
  // Returns true once for each connection to the node, unless its session is known already.
  bool ShouldAskForSession(NodeId node);

 private:
  std::map<NodeId, Ticket> last_;
  std::set<NodeId> asked_;                           // by ShouldAskForSession
  uint64_t round_min_ = UINT64_MAX, round_max_ = 0;  // of the queries of this process
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REPLAY_GUARD_H_
