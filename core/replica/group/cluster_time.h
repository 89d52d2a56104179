// The time that decides when a key expires: the median of the replicas' wall clocks. So a single
// wrong clock neither removes a key too early nor keeps it for ever.
//
// The monotonic clock continues a wall clock that was heard once, so an unreachable replica still
// counts. What was long on its way, or waited while this replica stood still, makes a clock look
// slow. So of the last times heard from a replica the latest counts.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_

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

 private:
  // Of one replica: how far its wall clock was ahead of the own monotonic clock.
  struct Heard {
    static constexpr size_t kKept = 8;
    std::array<int64_t, kKept> ahead_ms = {};
    size_t count = 0;
  };
  boost::container::flat_map<NodeId, Heard> heard_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_CLUSTER_TIME_H_
