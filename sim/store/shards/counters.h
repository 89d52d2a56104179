// Sums of counters, over incarnations, shards and nodes.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_COUNTERS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_COUNTERS_H_

#include "core/replica/context/shard_stats.h"

namespace paxosstore::sim {

// Adds the cumulative counters of `from` to `*to`. Skips the gauges (CounterGroup::kNow).
inline void AddSinceStart(const ShardStats& from, ShardStats* to) {
  for (const ShardCounter& counter : kShardCounters) {
    if (counter.group != CounterGroup::kNow) to->*counter.value += from.*counter.value;
  }
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_COUNTERS_H_
