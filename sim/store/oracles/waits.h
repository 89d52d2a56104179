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
  // The longest time for which the request waited while no message showed progress on its object.
  Duration idle;
  // The number of open requests in the cluster at the start or at the end of this request,
  // whichever is larger.
  size_t crowd = 0;
  // True if no other request for the same object was open at the same time.
  bool alone = true;
  // True if the request's node forwarded a request for the object while this one was open.
  bool forwarded = false;
};

class Waits {
 public:
  // The number of consecutive entries that other nodes may propose while a request waits. Further
  // entries of other nodes no longer count as progress for that request.
  static constexpr uint32_t kOvertakenMax = 8;

  explicit Waits(const Timing& timing) : timing_(timing) {}

  // Reports that `node` has received a request. Returns the ticket of the request.
  uint64_t Begin(const std::string& object, NodeId node, Instant now);
  // Reports that the request with this ticket was answered. Returns how it has waited.
  WaitSummary End(uint64_t ticket, Instant now);
  // Forgets the request with this ticket, for example because its process has ended.
  void Drop(uint64_t ticket);
  // Reports a sent message, which may show progress for the requests on its object.
  void OnSend(NodeId from, const Message& message, Instant now);
  // The number of open requests in the cluster.
  size_t open() const { return waits_.size(); }
  // Returns the last time that any node asked for a further piece of a large transfer (an answer or
  // an object's data), or zero if none has.
  Instant last_piece_at() const { return last_piece_at_; }
  // The number of objects that requests or messages have named.
  size_t objects() const { return objects_.size(); }

 private:
  struct Activity;
  struct Wait {
    Activity* object;
    NodeId node;
    // The time from which the request's wait counts as idle. It may lie in the future.
    Instant idle_from;
    uint32_t overtaken = 0;
    WaitSummary summary;
  };
  struct Activity {
    std::vector<Wait*> open;
    // The ballots that proposers have sent for the object's last few entries.
    std::vector<std::pair<EntryId, Ballot>> ballots;
    EntryId entry;      // The highest entry for which a ballot was sent.
    Instant opened_at;  // The time of the first ballot of `entry`.
    Instant exempt_until;
  };

  void OnPaxos(NodeId from, const PaxosMessage& message, Instant now);
  // Counts as progress on `object` that `node` has proposed `entries` new entries, or has ended a
  // request if `entries` is 0. NodeId() stands for an unknown node.
  void OnTurn(Activity& object, NodeId node, uint32_t entries, Instant now);
  // Reports a message with `bytes` bytes of the object's values. A large value justifies a wait.
  void OnValues(Activity& object, size_t bytes, Instant now);
  void OnForward(NodeId from, const ForwardQuery& query, Instant now);
  // Allows the object's requests to wait for a retransmission without that counting as idle time.
  void AllowResend(Activity& object, Instant now);
  // Excludes the time from `from` to `until` from the idle time of the object's requests, or of one
  // request.
  static void Exempt(Activity& object, Instant from, Instant until);
  static void Exempt(Wait& wait, Instant from, Instant until);

  const Timing timing_;
  absl::node_hash_map<std::string, Activity> objects_;
  // The open requests, by the ticket that Begin has returned.
  std::map<uint64_t, Wait> waits_;
  uint64_t last_ticket_ = 0;
  Instant last_piece_at_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_WAITS_H_
