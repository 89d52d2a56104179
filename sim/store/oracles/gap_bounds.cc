#include "sim/store/oracles/gap_bounds.h"

#include <algorithm>

#include "sim/store/oracles/waits.h"

namespace paxosstore::sim {
namespace {

// Some waits of the store have no setting. A node that forwards a request waits up to 200 ms for
// each replica, and then up to 250 ms for a late answer.
constexpr Duration kFixedWaitsLong = Milliseconds(960);
// A read waits up to 5 ms before it asks more replicas, and a commit notice is delayed by 2 ms.
constexpr Duration kFixedWaitsShort = Milliseconds(12);

}  // namespace

GapBounds BoundsOf(const Timing& timing) {
  const ShardOptions& settings = timing.settings;
  // The interval at which a message is sent again doubles four times.
  const Duration resend_max = settings.resend_after * 16;
  // The backoff doubles five times, and proposers may collide several times more after that.
  const Duration duel = settings.backoff * 240;
  // Each of the other replicas may write several entries before it yields to a replica that claims
  // the next one.
  const Duration turns = (timing.round_trip + timing.sync) * 90;
  // A replica with a long backlog drops messages and claims no entries. With a backoff far below
  // the time of a sync, most duels of proposers continue.
  // With a tiny `small_value_bytes_max`, nearly all values count as large. A replica repeats such a
  // value only after a whole resend interval, so a duel of proposers takes longer too.
  const bool is_hindered = HasSmallBacklog(settings) || settings.small_value_bytes_max < 1024 ||
                           settings.backoff * 4 < timing.sync;
  const int64_t retries = timing.loses_messages ? 6 : is_hindered ? 3 : 1;
  const Duration silence = std::max({resend_max, duel, turns, kFixedWaitsLong}) * retries;
  // The other nodes may learn only from its next heartbeat that a node is back.
  GapBounds bounds{.healthy_for = std::max(resend_max, settings.heartbeat_every),
                   .silence = silence,
                   .request = silence * 2,
                   .timing = timing};
  if (timing.loses_messages) return bounds;
  // The longest path from one ballot to the next is a write (three round trips if it is forwarded),
  // a forwarded read that asks twice and finds a pending value (four), and a backoff (two more).
  // Each sync may have to wait for others, and for a new segment.
  bounds.idle = timing.round_trip * 10 + timing.sync * 48 + settings.backoff * 4 + kFixedWaitsShort;
  return bounds;
}

}  // namespace paxosstore::sim
