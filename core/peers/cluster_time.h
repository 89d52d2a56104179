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
#include "core/runtime/time.h"

namespace paxosstore {

class ClusterTime {
 public:
  // The largest allowed difference if only two clocks are known. The earlier clock is used then.
  static constexpr int64_t kApartMaxMs = 10'000;

  // Records that `replica` has just reported the wall clock time `shown`.
  void Receive(NodeId replica, WallTime shown, Instant now);
  // Returns the median of the known clocks. Returns nullopt if this replica has received no peer's
  // clock since its start, or if the only two known clocks contradict each other. `own` is the
  // local wall clock time.
  std::optional<WallTime> Now(std::span<const NodeId> others, WallTime own, Instant now) const;

  // Returns a lower bound on the wall clock of `replica`, or nullopt if it has reported no time.
  std::optional<WallTime> ClockOf(NodeId replica, Instant now) const;
  // Two clocks at the moment at which a replica sent a heartbeat.
  struct Echo {
    WallTime sender;
    std::optional<WallTime> receiver;  // the sender's ClockOf this replica; older binaries omit it
  };
  void ReceiveEcho(NodeId replica, const Echo& echo, WallTime own, Instant now);
  // Returns `own`, or an upper bound of the median clock if that is earlier. With correct clocks
  // the result is `own`. A heartbeat without an echo is assumed to take at most kApartMaxMs.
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
