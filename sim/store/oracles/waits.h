// Measures how long each request waits without a reason, for the oracle "no gap" (no_gap.h).
//
// Under contention a request has no fixed bound in round trips, because proposers back off for
// random times. But the contention shows in the messages about its object: a new ballot, a claim of
// the next entry, a piece of a copy. The time in which none of these occurs is *idle*. It is long
// only if the store has forgotten the request, or leaves it to a time-out. Waiting for a
// retransmission counts as idle, unless the store itself may have dropped the first message.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_WAITS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_WAITS_H_

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/node_hash_map.h"
#include "core/messages/message.h"
#include "sim/store/oracles/gap_bounds.h"

namespace paxosstore::sim {

// Returns true if a replica may ignore messages because too much data waits for its disk. Simulated
// clients write far less than 4 MiB in the time of a sync.
inline bool HasSmallBacklog(const ShardOptions& settings) {
  return settings.backlog_bytes_max < 4 << 20;
}

struct WaitSummary {
  Duration idle;  // The longest idle time of the request.
  // The number of open requests in the cluster at the start or at the end of this request,
  // whichever is larger.
  size_t crowd = 0;
  bool alone = true;       // No other request was open on its object.
  bool forwarded = false;  // Its node has forwarded a request for the object meanwhile.
};

class Waits {
 public:
  // Other nodes may propose this many entries in a row before a request has its turn, or its node
  // claims one. Further entries do not justify a wait.
  static constexpr uint32_t kOvertakenMax = 8;

  explicit Waits(const Timing& timing) : timing_(timing) {}

  // Reports that `node` has received a request. Returns the ticket of the request.
  uint64_t Begin(const std::string& object, NodeId node, Instant now);
  // The request has ended.
  WaitSummary End(uint64_t ticket, Instant now);
  // The process that had the request has ended.
  void Drop(uint64_t ticket);
  void OnSend(NodeId from, const Message& message, Instant now);
  // The number of open requests in the cluster.
  size_t open() const { return waits_.size(); }
  // The last time that any node asked for a further piece of an answer or of an object's elements.
  Instant last_piece_at() const { return last_piece_at_; }
  // The number of objects that requests or messages have named.
  size_t objects() const { return objects_.size(); }

 private:
  struct Activity;
  struct Wait {
    Activity* object;
    NodeId node;
    Instant idle_from;  // This may lie in the future.
    uint32_t overtaken = 0;
    WaitSummary summary;
  };
  struct Activity {
    std::vector<Wait*> open;
    std::vector<std::pair<EntryId, Ballot>> ballots;  // The ballots sent for the last few entries.
    EntryId entry;      // The highest entry for which a ballot was sent.
    Instant opened_at;  // The time of the first ballot of `entry`.
    Instant exempt_until;
  };

  void OnPaxos(NodeId from, const PaxosMessage& message, Instant now);
  // `node` has proposed `entries` new entries, or has ended a request if that is 0. NodeId() stands
  // for an unknown node.
  void OnTurn(Activity& object, NodeId node, uint32_t entries, Instant now);
  // A message about the object carries this many bytes of values.
  void OnValues(Activity& object, size_t bytes, Instant now);
  void OnForward(NodeId from, const ForwardQuery& query, Instant now);
  // The object may have to wait until a message is sent again.
  void AllowResend(Activity& object, Instant now);
  // The object's requests have a reason to wait from `from` to `until`.
  static void Exempt(Activity& object, Instant from, Instant until);
  static void Exempt(Wait& wait, Instant from, Instant until);

  const Timing timing_;
  absl::node_hash_map<std::string, Activity> objects_;
  std::map<uint64_t, Wait> waits_;  // The key is the ticket.
  uint64_t last_ticket_ = 0;
  Instant last_piece_at_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_WAITS_H_
