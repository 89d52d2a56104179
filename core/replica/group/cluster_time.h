// The time that decides when a key expires: the median of the replicas' wall clocks. So a single
// wrong clock neither removes a key too early nor keeps it for ever.
//
// The monotonic clock continues a wall clock that was heard once, so an unreachable replica still
// counts. What was long on its way, or waited while this replica stood still, makes a clock look
// slow. So of the last times heard from a replica the latest counts.
//
// The median of what was heard is therefore a lower bound, which is safe for deciding that a key
// has expired. A time to live must begin at an upper bound. It begins at the own clock, unless the
// others prove that this is ahead: each echoes the clock of this replica as it has heard it, and an
// echo that is ahead of the sender's clock cannot be explained by any delay.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/runtime/time.h"

namespace paxosstore {

class ClusterTime {
 public:
  // The largest allowed difference if only two clocks are known. Then the earlier one counts.
  static constexpr int64_t kApartMaxMs = 10'000;

  // The wall clock of `replica` shows `shown` now.
  void Hear(NodeId replica, WallTime shown, Instant now);
  // Nothing if this replica has heard too few clocks since its start, or if the only two contradict
  // each other. `own` is the time of the own wall clock.
  std::optional<WallTime> Now(std::span<const NodeId> others, WallTime own, Instant now) const;

  // Returns the time that the wall clock of `replica` shows at least; nothing if it was not heard.
  std::optional<WallTime> ClockOf(NodeId replica, Instant now) const;
  // Two clocks at the moment at which a replica sent a heartbeat.
  struct Echo {
    WallTime sender;
    std::optional<WallTime> receiver;  // the sender's ClockOf this replica; older programs omit it
  };
  void HearEcho(NodeId replica, const Echo& echo, WallTime own, Instant now);
  // Returns `own`, or an upper bound of the median clock if that is earlier. With correct clocks
  // the result is `own`. A heartbeat without an echo is assumed to take at most kApartMaxMs.
  WallTime Latest(std::span<const NodeId> others, WallTime own, Instant now) const;

 private:
  // The last few measurements of how far a wall clock was ahead of the own monotonic clock.
  struct Samples {
    static constexpr size_t kKept = 8;
    void Add(int64_t sample_us) { ahead_us[count++ % kKept] = sample_us; }
    std::span<const int64_t> kept() const { return {ahead_us.data(), std::min(count, kKept)}; }

    std::array<int64_t, kKept> ahead_us = {};
    size_t count = 0;
  };
  struct Heard {
    Samples at_least;
    Samples at_most;
  };
  boost::container::flat_map<NodeId, Heard> heard_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_
