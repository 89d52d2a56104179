// Slows repair down while clients suffer from it: their 99th percentile may double, and no more.
//
// While no member repairs, a replica learns its usual p99: the median of the last three periods, so
// that neither a past rush nor one stall counts. During a repair it counts the requests that take
// nearly twice as long. If they are more than one in a hundred, it doubles its slowdown; otherwise
// it lowers it by an eighth. The replica that repairs often has no clients itself. So members tell
// each other in heartbeats, and the greatest slowdown counts.
//
// Clients may be slow for other reasons. That is why the slowdown has a limit: repair always ends.
// What a request waits for is never slowed down.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_REPAIR_PACE_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_REPAIR_PACE_H_

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/replica/message.h"
#include "core/runtime/time.h"

namespace paxosstore {

class RepairPace {
 public:
  // A period has at least so many requests, and lasts so long. Before the first nothing is slowed.
  static constexpr uint32_t kUsualFrom = 500;
  static constexpr Duration kPeriodLeast = Milliseconds(400);
  // That clients suffer can be told soon. That they do not, needs many requests or a long time.
  static constexpr Duration kJudgeEvery = Milliseconds(100), kJudgeAtLatest = Seconds(1);
  static constexpr uint32_t kCalmFrom = 400;

  // What a member says holds for `word_lasts`.
  RepairPace(uint32_t slowdown_max, Duration word_lasts)
      : slowdown_max_(slowdown_max), word_lasts_(word_lasts) {}

  // A request of a client has ended.
  void NoteRequest(Instant now, Duration took);
  // The greatest that any member needs; 1: full speed.
  uint32_t Slowdown(Instant now);
  // How long a piece of repair is to take, with the rest after it, if its settings allow `least`.
  Duration TimeFor(Instant now, Duration least);

  Heartbeat::Repair Say(Instant now);
  void Hear(Instant now, NodeId from, Heartbeat::Repair word);
  // Whether the others should be told before the next heartbeat. True once.
  bool TakeNews() { return std::exchange(has_news_, false); }

 private:
  // Four for each doubling, from microseconds on.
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
  std::vector<size_t> p99s_;  // buckets, of the last periods
  struct {
    Instant begun;
    std::optional<size_t> slow_from;
    uint32_t requests = 0, slow = 0;
  } window_;               // since the last verdict
  uint32_t slowdown_ = 1;  // that the clients of this replica need
  std::map<NodeId, Heard> heard_;
  Instant repairs_until_, anybody_repairs_until_;
  bool has_news_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_REPAIR_PACE_H_
