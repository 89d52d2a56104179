#include "sim/store/oracles/gap_bounds.h"

#include <algorithm>

#include "core/replica/context/shard_options.h"

namespace paxosstore::sim {
namespace {

// Some waits of the store have no setting. A node that forwards a request waits up to 200 ms for
// each replica, and then up to 250 ms for a late answer.
constexpr Duration kFixedWaitsLong = Milliseconds(960);
// A read waits up to 5 ms before it asks more replicas, and a commit notice is delayed by 2 ms.
constexpr Duration kFixedWaitsShort = Milliseconds(12);

Duration LongestSample(const LatencyModel& model) {
  return model.base + model.jitter + (model.tail.numerator > 0 ? model.tail_max : Duration());
}

}  // namespace

GapBounds BoundsOf(const Timing& timing) {
  const ShardOptions& settings = *timing.settings;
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

GapBounds GapBoundsOf(const WorldOptions& options) {
  const LinkOptions& link = options.link;
  const Duration reordered = link.reorder.numerator > 0 ? link.reorder_delay_max : Duration();
  GapBounds bounds = BoundsOf(
      {.round_trip = (LongestSample(link.latency) + reordered + options.between_regions) * 2,
       .sync = LongestSample(options.disk.sync_latency),
       .settings = options.shard,
       .loses_messages = link.loss.numerator > 0});
  bounds.full_pace = options.full_pace;
  // Older binaries have stalls that the current one does not have.
  if (options.guests != nullptr) bounds.idle.reset();
  if (options.silence_max > Duration()) {
    bounds.silence = options.silence_max;
    bounds.request = options.silence_max * 2;
  }
  return bounds;
}

// A node's clock may run at up to twice or half the true rate; a request that waits for a stalled
// disk still ends by its timer.
Duration RequestBoundOf(const WorldOptions& options) {
  return options.shard->request_timeout * 2 + Seconds(1);
}

// The replica may wait for `settle_after` on a slow clock, and then compete for the entry.
Duration SpreadBoundOf(const WorldOptions& options) {
  return options.shard->settle_after * 2 + BoundsOf(GapBoundsOf(options).timing).request;
}

bool HasSmallBacklog(const ShardOptions& settings) { return settings.backlog_bytes_max < 4 << 20; }

bool AsksForNextPiece(const Message& message) {
  const auto* const query = std::get_if<ForwardQuery>(&message.body);
  return query != nullptr && query->fetch.has_value() && query->fetch->offset != 0 &&
         query->fetch->offset != ForwardQuery::Fetch::kNoMore;
}

std::string RequestInWords(const RequestId& id, const std::string& object) {
  const std::string name = id.client == ClientId()
                               ? "a request"
                               : "c" + ToString(id.client) + "#" + std::to_string(id.sequence);
  return object.empty() ? name : name + " for " + object;
}

}  // namespace paxosstore::sim
