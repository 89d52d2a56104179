// Throttles repair while it slows clients down: their 99th percentile latency may at most double.
//
// While no member repairs, a replica learns its usual p99: the median of the last three periods, so
// that neither a past load spike nor a single stall counts. During a repair it counts the requests
// that take nearly twice as long. If they are more than one in a hundred, it doubles its slowdown;
// otherwise it lowers the slowdown by an eighth. The replica that repairs often has no clients
// itself, so members exchange their slowdowns in heartbeats, and the greatest applies.
//
// Clients may be slow for other reasons, so the slowdown has a limit and repair always ends. A
// repair that a request is waiting for is never throttled.
#ifndef PAXOSSTORE_CORE_PEERS_REPAIR_PACE_H_
#define PAXOSSTORE_CORE_PEERS_REPAIR_PACE_H_

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class RepairPace {
 public:
  // The minimum number of client requests in one period over which the normal p99 latency is
  // measured. Repair is not throttled for this replica's clients until one period has ended.
  static constexpr uint32_t kUsualFrom = 500;
  // The minimum duration of one period over which the normal p99 latency of clients is measured.
  static constexpr Duration kPeriodLeast = Milliseconds(400);
  // The factor by which repair is slowed is raised at most once per kJudgeEvery. It is lowered only
  // after kCalmFrom requests with normal latency, or after kJudgeAtLatest.
  static constexpr Duration kJudgeEvery = Milliseconds(100), kJudgeAtLatest = Seconds(1);
  static constexpr uint32_t kCalmFrom = 400;

  // Creates a throttle that slows repair by a factor of at most `slowdown_max`. A factor that
  // another member reports stays valid for `word_lasts`.
  RepairPace(uint32_t slowdown_max, Duration word_lasts)
      : slowdown_max_(slowdown_max), word_lasts_(word_lasts) {}

  // Records the latency of a client request that has just ended.
  void NoteRequest(Instant now, Duration took);
  // Returns the factor by which background repair must be slowed: the greatest that any member's
  // clients need. 1 means full speed.
  uint32_t Slowdown(Instant now);
  // Returns how long one step of background repair should take, including the pause after it.
  // `least` is that time without throttling. Also records that this replica is repairing.
  Duration TimeFor(Instant now, Duration least);

  // Returns what this replica's heartbeats report: whether it is repairing, and the factor by which
  // its clients need repair to be slowed.
  Heartbeat::Repair Say(Instant now);
  // Records the repair state `word` from a heartbeat of `from`.
  void Receive(Instant now, NodeId from, Heartbeat::Repair word);
  // Returns whether a repair has begun or this replica's slowdown factor has changed since the last
  // call. The other members should then get a heartbeat at once.
  bool TakeNews() { return std::exchange(has_news_, false); }

 private:
  // The size of the latency histogram. It starts at microseconds and has four buckets per doubling.
  static constexpr size_t kBuckets = 96;
  struct Heard {
    uint32_t slowdown;
    Instant until;
  };

  void Learn(Instant now, size_t bucket);
  std::optional<size_t> FirstSlowBucket() const;
  void Judge(Instant now);

  const uint32_t slowdown_max_;
  const Duration word_lasts_;
  struct {
    Instant begun;
    uint32_t requests = 0;
    std::array<uint32_t, kBuckets> by_time{};
  } period_;
  // The p99 client latency, as a histogram bucket, of each of the last few periods without repair.
  std::vector<size_t> p99s_;
  // The counts of all and of slow client requests since the slowdown factor was last evaluated.
  struct {
    Instant begun;
    std::optional<size_t> slow_from;
    uint32_t requests = 0, slow = 0;
  } window_;
  // The factor by which repair must be slowed for this replica's own clients; 1 is full speed.
  uint32_t slowdown_ = 1;
  std::map<NodeId, Heard> heard_;
  Instant repairs_until_, anybody_repairs_until_;
  bool has_news_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_REPAIR_PACE_H_
