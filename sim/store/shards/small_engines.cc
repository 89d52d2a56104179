#include "sim/store/shards/small_engines.h"

namespace paxosstore::sim {

storage::EngineOptions SmallEngines() {
  storage::EngineOptions options;
  options.rules = {
      {"k0", storage::EngineKind::kBitcask},   {"t0", storage::EngineKind::kMainDelta},
      {"k1", storage::EngineKind::kLsm},       {"t1", storage::EngineKind::kBitcask},
      {"k2", storage::EngineKind::kMainDelta}, {"k3", storage::EngineKind::kBitcask},
      {"k5", storage::EngineKind::kMainDelta}, {"t2", storage::EngineKind::kMainDelta},
  };
  options.bitcask.segment_bytes = 8 << 10;
  options.bitcask.flush_bytes = 1 << 10;
  options.bitcask.cache_bytes = 16 << 10;
  options.lsm.memtable_bytes = 2 << 10;
  options.lsm.block_bytes = 256;
  options.lsm.table_bytes = 1 << 10;
  options.lsm.level0_tables = 2;
  options.lsm.level1_bytes = 4 << 10;
  options.lsm.step_bytes = 512;
  options.lsm.cache_bytes = 4 << 10;
  options.lsm.changes_kept = 64;
  options.lsm.range_deletes_max = 4;
  options.lsm.manifest_bytes = 2 << 10;
  options.main_delta.flush_bytes = 1 << 10;
  options.main_delta.log_file_bytes = 4 << 10;
  options.main_delta.log_bytes_min = 16 << 10;
  options.main_delta.block_bytes = 256;
  options.main_delta.run_bytes = 1 << 10;
  options.main_delta.main_file_bytes = 8 << 10;
  options.main_delta.delta_bytes_min = 512;
  options.main_delta.delta_bytes_max = 8 << 10;
  options.main_delta.all_deltas_bytes_max = 32 << 10;
  options.main_delta.step_bytes = 512;
  return options;
}

}  // namespace paxosstore::sim
