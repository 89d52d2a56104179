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

#include "core/base/threshold.h"
#include "core/messages/message.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Detects duplicates of forwarded writes at the node that receives them. Each write carries a
// ticket: a session (a random id of the receiving process) and a serial number from its sender.
class ReplayGuard {
 public:
  using Ticket = ForwardQuery::Ticket;
  // The maximum number of gaps (ranges of serial numbers not yet received) tracked per sender.
  // Beyond that, the oldest gap is forgotten, and its messages are rejected if they still arrive.
  static constexpr auto kGapsMax = THRESHOLD(kSerialGaps, size_t{256});

  // Creates a guard that draws the random id of this process from `random`, which must outlive it.
  explicit ReplayGuard(Random* random) : random_(random) {}

  // Returns whether `ticket` was issued by this process, and not before a restart.
  bool IsOfThisSession(const Ticket& ticket) const;
  // Returns the ticket from which `sender` must continue to number its writes: this process's
  // session id, and a serial number above all that `sender` can have used before a restart.
  Ticket Issue(NodeId sender);
  // Records that the message with this serial number has arrived from `sender`. Returns true if it
  // should be handled, which happens at most once for each sender and serial number.
  [[nodiscard]] bool Admit(NodeId sender, uint64_t serial);

  // Checks that each sender's ranges of missing serial numbers are disjoint, at most kGapsMax in
  // number, and below the highest serial number received from it.
  void CheckInvariants() const;

 private:
  struct Seen {
    uint64_t highest = 0;
    // The ranges of serial numbers below `highest` that have not arrived. Maps the last number of a
    // range to its first.
    std::map<uint64_t, uint64_t> gaps;
  };

  Random* const random_;
  // The random id of this process, which valid tickets must carry; 0 until the first call of Issue.
  uint64_t session_ = 0;
  std::map<NodeId, Seen> seen_;
};

// Numbers the writes that this node forwards, so that their receivers can detect duplicates. For
// each receiver it keeps the session (the id of the receiver's process) and the last serial number.
class Tickets {
 public:
  using Ticket = ForwardQuery::Ticket;

  // Returns the ticket for the next write to `to`: that node's session id (0 if unknown) and a new
  // serial number. `round` is the id of the query that will carry the ticket (ForwardQuery::round).
  Ticket Next(NodeId to, uint64_t round);
  // Adopts the session id and starting serial number that `from` has issued in its reply to the
  // query with id `round`. Ignores replies to queries that this node sent before a restart.
  void Learn(NodeId from, uint64_t round, const Ticket& issued);
  // Call this when the connection to `node` breaks. Forgets the node's session (the id of its
  // process), because the node may have restarted.
  void OnBreak(NodeId node);
  // Returns whether the caller should now ask `node` for its session (the id of its process). True
  // at most once per connection, and only while the session is unknown.
  bool ShouldAskForSession(NodeId node);

  // Checks that a peer's session (the id of its process) is known only if this process has sent a
  // query.
  void CheckInvariants() const;

 private:
  std::map<NodeId, Ticket> last_;
  // The nodes that were asked for their session id since their connection last broke.
  std::set<NodeId> asked_;
  // The lowest and highest query id (ForwardQuery::round) that this process has passed to Next. A
  // reply outside this range answers a query from before a restart.
  uint64_t round_min_ = UINT64_MAX, round_max_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REPLAY_GUARD_H_
