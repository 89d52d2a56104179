// The time that decides when a key expires: the median of the replicas' wall clocks. So a single
// wrong clock neither removes a key too early nor keeps it for ever.
//
// A peer's last reported wall clock is extrapolated with the local monotonic clock, so an
// unreachable replica still counts. A heartbeat that was delayed in the network, or while this
// replica was paused, makes the peer's clock look slow. So of a peer's recent samples, the one that
// gives the latest time is used.
//
// The median of the reported clocks is therefore a lower bound, which is safe for deciding that a
// key has expired. A time to live must begin at an upper bound. It begins at the local clock,
// unless the peers prove that this clock is ahead: each peer echoes its estimate of this replica's
// clock, and no delay can explain an echo that is ahead of the sender's clock.
#ifndef PAXOSSTORE_CORE_PEERS_CLUSTER_TIME_H_
#define PAXOSSTORE_CORE_PEERS_CLUSTER_TIME_H_

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class ClusterTime {
 public:
  // The most milliseconds by which two wall clocks may differ if only these two are known. Within
  // this limit the earlier one gives the cluster's time; beyond it the time is unknown.
  static constexpr int64_t kApartMaxMs = 10'000;

  // Records that `replica` has just reported the wall clock time `shown`.
  void Receive(NodeId replica, WallTime shown, Instant now);
  // Returns the cluster's time: the median of the local wall clock time `own` and the known clocks
  // of the replicas `others`. Returns nullopt if there are peers but none has reported its clock,
  // or if only two clocks are known and they differ by more than kApartMaxMs.
  std::optional<WallTime> Now(std::span<const NodeId> others, WallTime own, Instant now) const;

  // Returns a lower bound on the wall clock of `replica`, or nullopt if it has reported no time.
  std::optional<WallTime> ClockOf(NodeId replica, Instant now) const;
  // The two times in a peer's heartbeat: the peer's own wall clock, and its estimate of this
  // replica's wall clock at the same moment.
  struct Echo {
    WallTime sender;
    // The heartbeat sender's lower bound on this replica's wall clock; nullopt if it has none or
    // runs an older binary.
    std::optional<WallTime> receiver;
  };
  // Derives an upper bound on the wall clock of `replica` from the times in its heartbeat, and
  // records it. `own` is the local wall clock time.
  void ReceiveEcho(NodeId replica, const Echo& echo, WallTime own, Instant now);
  // Returns the time at which a new time to live should begin: the local wall clock time `own`, or
  // an upper bound on the median of the replicas' clocks if that is earlier. A peer for which no
  // upper bound is known is assumed to be at most kApartMaxMs ahead of its last report.
  WallTime Latest(std::span<const NodeId> others, WallTime own, Instant now) const;

 private:
  // The last few measurements of how far a wall clock was ahead of the local monotonic clock.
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

#endif  // PAXOSSTORE_CORE_PEERS_CLUSTER_TIME_H_
