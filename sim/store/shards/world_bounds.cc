#include "sim/store/shards/world_bounds.h"

namespace paxosstore::sim {
namespace {

Duration LongestSample(const LatencyModel& model) {
  return model.base + model.jitter + (model.tail.numerator > 0 ? model.tail_max : Duration());
}

}  // namespace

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

}  // namespace paxosstore::sim
