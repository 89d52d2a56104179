// What a shard measures only for monitoring. No decision depends on these values. They are separate
// from ShardStats, which the simulator copies often.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_METRICS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_METRICS_H_

#include "core/model/key_counts.h"
#include "core/replica/context/latency_histogram.h"

namespace paxosstore {

struct ShardMetrics {
  // For each successful write, the time from its arrival at this replica until the proposal that
  // was chosen. It includes earlier proposals that lost to other replicas.
  LatencyHistogram queue;
  // For each successful write, the time from that proposal until this replica knew it to be chosen.
  LatencyHistogram consensus;
  // For each vote or entry that this replica has written to its log, the time until it was durable.
  LatencyHistogram sync;
  // The sums over the successful requests that this replica has evaluated.
  model::KeyCounts keys;

  void Add(const ShardMetrics& other) {
    queue.Add(other.queue);
    consensus.Add(other.consensus);
    sync.Add(other.sync);
    keys.Add(other.keys);
  }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_METRICS_H_
