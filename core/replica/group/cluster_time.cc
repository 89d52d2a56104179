#include "core/replica/group/cluster_time.h"

#include <algorithm>
#include <span>

#include "absl/container/inlined_vector.h"
#include "core/base/planted_bug.h"

namespace paxosstore {
namespace {

int64_t Ahead(WallTime shown, Instant now) { return shown.ms - now.ns / 1'000'000; }

}  // namespace

void ClusterTime::Hear(NodeId replica, WallTime shown, Instant now) {
  Heard& heard = heard_[replica];
  heard.ahead_ms[heard.count++ % Heard::kKept] = Ahead(shown, now);
}

std::optional<WallTime> ClusterTime::Now(std::span<const NodeId> others, WallTime own,
                                         Instant now) const {
  if (others.empty() || PLANTED_BUG(kOwnClockDecides)) return own;
  absl::InlinedVector<int64_t, 8> clocks = {Ahead(own, now)};
  for (const NodeId other : others) {
    const auto found = heard_.find(other);
    if (found == heard_.end()) continue;
    const Heard& heard = found->second;
    const auto known = std::span(heard.ahead_ms).first(std::min(heard.count, Heard::kKept));
    clocks.push_back(std::ranges::max(known));
  }
  std::ranges::sort(clocks);
  const bool too_few = clocks.size() == 1;
  if (too_few || (clocks.size() == 2 && clocks[1] - clocks[0] > kApartMaxMs)) return std::nullopt;
  return WallTime{clocks[(clocks.size() - 1) / 2] + now.ns / 1'000'000};
}

}  // namespace paxosstore
