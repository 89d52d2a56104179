// What a shard counts, for INFO, reports, benchmarks and the simulator's checks.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_STATS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_STATS_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/base/imports.h"

namespace paxosstore {

struct ShardStats {
  // Each list of objects below has at most this many names. It has the first ones in byte order, so
  // that replicas which miss the same objects report the same names.
  static constexpr size_t kNamesMax = 10;

#define PAXOSSTORE_COUNTER(group, name, what) uint64_t name = 0;
#include "core/replica/context/shard_counters.def"
#undef PAXOSSTORE_COUNTER

  // True if this replica's disk currently has no space for new data.
  bool disk_full = false;
  // The number of replicas that can vote, in the held group (slots on the same nodes) that has the
  // fewest. A peer counts if messages have recently arrived in both directions and it is not
  // restoring a lost disk.
  uint32_t voters = 0;
  // The objects on which this replica may have forgotten votes, as found by the background scan.
  std::vector<std::string> recovering;
  // The objects whose current elements this replica has to copy from another one.
  std::vector<std::string> lacking_elements;
  // The nodes that have yet to acknowledge this replica's loss of data, before it can vote on the
  // affected objects again.
  std::vector<NodeId> awaited;
  // An object for whose chosen `entry` this replica and `peer` have different values.
  struct Divergence {
    std::string object;
    EntryId entry;
    NodeId peer;
    friend auto operator<=>(const Divergence&, const Divergence&) = default;
  };
  // The differences that `objects_diverged` counts, in ascending order.
  std::vector<Divergence> diverged;
};

enum class CounterGroup : uint8_t { kRequests, kLog, kReads, kReplicas, kElements, kNow };

// Describes one counter of ShardStats, under the name that it has in INFO.
struct ShardCounter : Counter<ShardStats> {
  CounterGroup group;
  const char* what;  // the text printed after the counter's value
};

inline constexpr ShardCounter kShardCounters[] = {
#define PAXOSSTORE_COUNTER(group, name, what) \
  {{#name, &ShardStats::name}, CounterGroup::group, what},
#include "core/replica/context/shard_counters.def"
#undef PAXOSSTORE_COUNTER
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_STATS_H_
