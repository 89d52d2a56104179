// The figures of the store that INFO, the metrics and the readiness check report.
#ifndef PAXOSSTORE_NET_SERVER_BACKEND_SNAPSHOT_H_
#define PAXOSSTORE_NET_SERVER_BACKEND_SNAPSHOT_H_

#include <array>
#include <cstdint>
#include <map>

#include "core/model/key_counts.h"
#include "core/replica/context/shard_metrics.h"
#include "core/replica/context/shard_stats.h"
#include "net/server/cluster_view.h"
#include "net/transport/stats.h"
#include "storage/engines/engine_set.h"

namespace paxosstore::net {

// Statistics summed over the shards that the node holds.
struct BackendSnapshot {
  uint64_t live_keys = 0;
  uint64_t expiring_keys = 0;
  // The numbers of keys and of expiring keys in each database other than 0. The totals above
  // include them.
  std::map<uint32_t, model::StoredKeys> databases;
  // The smallest number of connected peers that any shard has.
  uint32_t peers_up_min = 0;
  ShardStats shards;
  ShardMetrics metrics;
  ClusterView cluster;
  // The free space on the fullest disk of any shard, or UINT64_MAX if it is not known.
  uint64_t disk_free_bytes = UINT64_MAX;
  // Commands that add data are refused when less than this is free.
  uint64_t disk_reserved_bytes = 0;
  TransportStats transport;
  // The statistics of each storage engine, indexed by EngineKind.
  std::array<EngineStats, storage::EngineSet::kKinds> engines;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_BACKEND_SNAPSHOT_H_
