#include "core/peers/cluster_time.h"

#include <algorithm>
#include <span>

#include "absl/container/inlined_vector.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

using Clocks = absl::InlinedVector<int64_t, 8>;

// Clamps the time, so that a sum of a few results cannot overflow even if a clock is broken.
int64_t MicrosOf(WallTime time) {
  constexpr int64_t kMsMax = 1'000'000'000'000'000;
  return std::clamp(time.ms, -kMsMax, kMsMax) * 1000;
}

int64_t AheadUs(WallTime shown, Instant now) { return MicrosOf(shown) - now.ns / 1000; }

WallTime ShownAt(int64_t ahead_us, Instant now) { return {(ahead_us + now.ns / 1000) / 1000}; }

// Returns the median; for an even count, the earlier of the two middle clocks. Sorts `clocks`.
int64_t MedianOf(Clocks& clocks) {
  std::ranges::sort(clocks);
  return clocks[(clocks.size() - 1) / 2];
}

}  // namespace

void ClusterTime::Receive(NodeId replica, WallTime shown, Instant now) {
  heard_[replica].at_least.Add(AheadUs(shown, now));
}

void ClusterTime::ReceiveEcho(NodeId replica, const Echo& echo, WallTime own, Instant now) {
  Samples& at_most = heard_[replica].at_most;
  if (!echo.receiver.has_value()) {
    at_most = {};
    return;
  }
  // Both `own` and the sender's time were rounded down, each by less than a millisecond.
  constexpr int64_t kRoundingUs = 2000;
  at_most.Add(AheadUs(own, now) + MicrosOf(echo.sender) - MicrosOf(*echo.receiver) + kRoundingUs);
}

std::optional<WallTime> ClusterTime::ClockOf(NodeId replica, Instant now) const {
  const auto found = heard_.find(replica);
  if (found == heard_.end() || found->second.at_least.count == 0) return std::nullopt;
  return ShownAt(std::ranges::max(found->second.at_least.kept()), now);
}

std::optional<WallTime> ClusterTime::Now(std::span<const NodeId> others, WallTime own,
                                         Instant now) const {
  if (others.empty() || PLANTED_BUG(kOwnClockDecides)) return own;
  Clocks clocks = {own.ms};
  for (const NodeId other : others) {
    if (const std::optional<WallTime> shown = ClockOf(other, now)) clocks.push_back(shown->ms);
  }
  const WallTime median{MedianOf(clocks)};
  const bool too_few = clocks.size() == 1;
  if (too_few || (clocks.size() == 2 && clocks[1] - clocks[0] > kApartMaxMs)) return std::nullopt;
  return median;
}

WallTime ClusterTime::Latest(std::span<const NodeId> others, WallTime own, Instant now) const {
  Clocks clocks = {own.ms};
  for (const NodeId other : others) {
    const std::optional<WallTime> at_least = ClockOf(other, now);
    if (!at_least.has_value()) continue;
    const Samples& at_most = heard_.at(other).at_most;
    clocks.push_back(at_most.count == 0 ? at_least->ms + kApartMaxMs
                                        : ShownAt(std::ranges::min(at_most.kept()), now).ms);
  }
  return std::min(own, WallTime{MedianOf(clocks)});
}

}  // namespace paxosstore
