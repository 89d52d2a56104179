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
#include "core/runtime/time.h"

namespace paxosstore {

class RepairPace {
 public:
  // The minimum number of requests and the minimum duration of a period. Repair is not throttled
  // for this replica's clients until its first period has ended.
  static constexpr uint32_t kUsualFrom = 500;
  static constexpr Duration kPeriodLeast = Milliseconds(400);
  // The slowdown can rise every kJudgeEvery. Lowering it needs more evidence: kCalmFrom requests,
  // or a window of kJudgeAtLatest.
  static constexpr Duration kJudgeEvery = Milliseconds(100), kJudgeAtLatest = Seconds(1);
  static constexpr uint32_t kCalmFrom = 400;

  // A slowdown that another member reports stays valid for `word_lasts`.
  RepairPace(uint32_t slowdown_max, Duration word_lasts)
      : slowdown_max_(slowdown_max), word_lasts_(word_lasts) {}

  // Records the latency of a client request that has just ended.
  void NoteRequest(Instant now, Duration took);
  // Returns the greatest slowdown factor that any member needs; 1 means full speed.
  uint32_t Slowdown(Instant now);
  // Returns how long a piece of repair should take, including the pause after it. `least` is that
  // time without throttling. The call also records that this replica is repairing.
  Duration TimeFor(Instant now, Duration least);

  Heartbeat::Repair Say(Instant now);
  void Receive(Instant now, NodeId from, Heartbeat::Repair word);
  // Returns whether the other members should be notified before the next regular heartbeat, and
  // clears that flag.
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
  std::vector<size_t> p99s_;  // the p99 bucket of each of the last periods
  struct {
    Instant begun;
    std::optional<size_t> slow_from;
    uint32_t requests = 0, slow = 0;
  } window_;               // the requests since the slowdown was last evaluated
  uint32_t slowdown_ = 1;  // the factor that this replica's own clients need
  std::map<NodeId, Heard> heard_;
  Instant repairs_until_, anybody_repairs_until_;
  bool has_news_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_REPAIR_PACE_H_
