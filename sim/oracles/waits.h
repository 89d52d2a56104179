// Measures how long each request waits without a reason, for the oracle "no gap" (no_gap.h).
//
// Under contention a request has no fixed bound in round trips, because proposers back off for
// random times. But the contention shows in the messages about its object: a new ballot, a claim of
// the next entry, a piece of a copy. The time in which none of these occurs is *idle*. It is long
// only if the store has forgotten the request, or leaves it to a time-out. Sending a message again
// is no reason, unless the store itself may have dropped the first one.
#ifndef PAXOSSTORE_SIM_ORACLES_WAITS_H_
#define PAXOSSTORE_SIM_ORACLES_WAITS_H_

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/container/node_hash_map.h"
#include "core/replica/message.h"
#include "sim/oracles/gap_bounds.h"

namespace paxosstore::sim {

struct WaitSummary {
  Duration idle;      // the longest idle time
  size_t crowd = 0;   // the most requests that were open in the cluster at its start or end
  bool alone = true;  // No other request was open on its object.
};

class Waits {
 public:
  // Other nodes may have this many proposals and answers in a row before a request has its turn, or
  // its node claims one. Further ones are no reason to wait.
  static constexpr uint32_t kOvertakenMax = 12;

  explicit Waits(const Timing& timing) : timing_(timing) {}

  // `node` has got a request. Returns its ticket.
  uint64_t Begin(const std::string& object, NodeId node, bool forwarded, Instant now);
  // The request has ended.
  WaitSummary End(uint64_t ticket, Instant now);
  // The process that had the request has ended.
  void Drop(uint64_t ticket);
  void OnSend(NodeId from, const Message& message, Instant now);
  // The number of objects that requests or messages have named.
  size_t objects() const { return objects_.size(); }

 private:
  struct Activity;
  struct Wait {
    Activity* object;
    NodeId node;
    bool forwarded;
    Instant idle_from;  // This may lie in the future.
    uint32_t overtaken = 0;
    WaitSummary summary;
  };
  struct Activity {
    std::vector<Wait*> open;
    EntryId entry;                // the highest one for which a ballot was sent
    std::vector<Ballot> ballots;  // of that entry
    Instant advanced_at;          // of the last new ballot or request
    Instant excused_until;
  };

  void OnPaxos(NodeId from, const PaxosMessage& message, Instant now);
  // `node` has had an ordinary turn on the object. NodeId() stands for an unknown node.
  void OnTurn(Activity& object, NodeId node, Instant now);
  // A message about the object may be dropped, and is then sent again.
  void OnDroppable(Activity& object, Instant now);
  // The object's requests have a reason to wait from `from` to `until`.
  static void Excuse(Activity& object, Instant from, Instant until);
  static void Excuse(Wait& wait, Instant from, Instant until);
  bool MayDropForBacklog() const;

  const Timing timing_;
  absl::node_hash_map<std::string, Activity> objects_;
  std::map<uint64_t, Wait> waits_;  // by ticket
  uint64_t last_ticket_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_WAITS_H_
