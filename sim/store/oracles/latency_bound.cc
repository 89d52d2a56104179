#include "sim/store/oracles/latency_bound.h"

#include <cstdint>
#include <string>

#include "sim/kernel/judge.h"
#include "sim/store/history/history.h"

namespace paxosstore::sim {

void CheckLatency(const LatencyBound& bound, const History& history, Judge* judge) {
  if (bound.within == Duration()) return;
  uint64_t all = 0, fast = 0;
  for (uint32_t object = 0; object < history.objects(); ++object) {
    for (const Operation& operation : history.of(object)) {
      ++all;
      if (operation.fate == Fate::kOk && operation.ended_at - operation.started_at <= bound.within)
        ++fast;
    }
  }
  if (fast * bound.share.denominator >= all * bound.share.numerator) return;
  judge->Fail(LatencyBound::kName, "only " + std::to_string(fast) + " of " + std::to_string(all) +
                                       " operations were answered within " +
                                       ToString(bound.within));
}

}  // namespace paxosstore::sim
